import type { DemonstrationEntry } from '../../../core/lab/board/demonstration.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** Finds the demonstration of a rule of the shown run: null if it has none, and undefined until that is known. */
export function useDemonstrationOf(
  isNeeded = (): boolean => true,
): (id: string) => DemonstrationEntry | null | undefined {
  const workbench = useWorkbench()
  const { data } = useQuery('demonstrations.list', () => (isNeeded() ? [] : null))
  return (id) =>
    data.value &&
    (data.value.find(({ protocol, rule }) => protocol === workbench.experiment.protocol && rule === id) ??
      null)
}
