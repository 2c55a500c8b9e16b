/** Adds to the files' cells what only the clients' answers show: that a compare-and-set did not match. */
import { computed, type ComputedRef } from 'vue'
import type { DiskCell, DiskTable } from '../../../core/model/display/disk-table.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { stable } from '../../kit/stable.ts'
import { useOnDisk } from '../../stores/run/cluster/on-disk.ts'
import { useUnmatched } from '../../stores/run/cluster/use-unmatched.ts'

export function useAnsweredTable(): ComputedRef<DiskTable | null> {
  const onDisk = useOnDisk()
  const isUnmatched = useUnmatched()
  const nameOf = ({ request }: DiskCell): string => `${request?.client} ${request?.seq}`
  const unmatched = stable(() =>
    (onDisk.table?.files.flatMap((file) => file.cells.flat()) ?? [])
      .filter(({ isConditional, request }) => isConditional && request && isUnmatched(request))
      .map(nameOf),
  )
  const answered = (cell: DiskCell): DiskCell =>
    cell.mark === 'done' && unmatched.value.includes(nameOf(cell))
      ? { ...cell, isUnmatched: true, status: textFor('onDisk.status.unmatched') }
      : cell
  return computed(() => {
    const { table } = onDisk
    if (table === null || unmatched.value.length === 0) return table
    const files = table.files.map((file) => ({
      ...file,
      cells: file.cells.map((cells) => cells.map(answered)),
    }))
    return { ...table, files }
  })
}
