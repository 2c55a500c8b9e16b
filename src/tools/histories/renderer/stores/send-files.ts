import type { HistoryProgress } from '../../../../contract/history.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import type { ChosenFile } from '../../../../renderer/kit/files/file-dialog.ts'
import { sendChunks } from '../../../../renderer/stores/library/send-file.ts'
import type { HistorySource } from '../../contract/history.ts'

/** Uploads the files of a history to the host; stops early when `isCurrent` returns false. */
export async function sendFiles(
  files: readonly ChosenFile[],
  isCurrent: () => boolean,
  onProgress: (progress: HistoryProgress) => void,
): Promise<HistorySource> {
  const total = files.reduce((sum, { size }) => sum + size, 0)
  const ids: string[] = []
  let sent = 0
  const reportBytes = (bytes: number): void =>
    onProgress({ kind: 'reading', bytes: sent + bytes, of: total, operations: 0 })
  for (const file of files) {
    if (ids.length > 0 && !isCurrent()) break
    const after = ids.at(-1)
    const id = await (after === undefined
      ? apiClient().request('histories.upload', file.name)
      : apiClient().request('histories.upload', file.name, after))
    await sendChunks(
      file,
      (content) => apiClient().request('histories.send', id, content),
      isCurrent,
      reportBytes,
    )
    ids.push(id)
    sent += file.size
  }
  return ids.length === 1 ? { kind: 'upload', id: ids[0]! } : { kind: 'uploads', ids }
}
