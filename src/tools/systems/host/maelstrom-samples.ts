/** The node programs in resources/maelstrom. */
import { joinPath } from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import type { MaelstromSample } from '../contract/maelstrom.ts'
import { maelstromWorkloads } from '../../../core/model/external/maelstrom-settings.ts'

/** Each is started through its interpreter, because an installation may not keep the files executable. */
export function maelstromSamples(): MaelstromSample[] {
  const program = (bin: string, folder: string, file: string): MaelstromSample['program'] => ({
    bin,
    args: [joinPath(resourcesFolder, 'maelstrom', folder, file)],
  })
  return [
    ...maelstromWorkloads.map((workload): MaelstromSample => ({
      workload,
      language: 'JavaScript',
      program: program('node', 'js', workload.startsWith('txn-') ? 'txn.mjs' : `${workload}.mjs`),
    })),
    ...(['echo', 'broadcast', 'g-counter'] as const).map((workload): MaelstromSample => ({
      workload,
      language: 'Python',
      program: program('python3', 'python', `${workload.replace('-', '_')}.py`),
    })),
  ]
}
