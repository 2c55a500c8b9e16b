import type { AppApi } from '../src/contract/channels.ts'
import { listedRowsMax, type FileListing } from '../src/core/model/display/disk-table.ts'

/** The tables of a node in the current session, with the first two pages of one of them. */
export async function nodeFile(api: AppApi, node: string, table: string | null = null): Promise<FileListing> {
  const query = { width: 1, upTo: null, stops: [], requests: [] }
  const page = async (offset: number) =>
    (await api['session.disks']({ ...query, file: { node, table, offset } })).listing!
  const first = await page(0)
  if (first.rows.length < listedRowsMax) return first
  return { ...first, rows: [...first.rows, ...(await page(listedRowsMax)).rows] }
}
