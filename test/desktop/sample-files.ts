import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { rootFolder } from '../../src/platform/node/shipped.ts'

const samples = {
  run: ['运行 1.faultline', 'test/released/14b05486/runs/raft-simulated.faultline.gz'],
  comparison: ['a.campaign', 'test/released/14b05486/campaigns/finished.campaign.gz'],
  lab: ['lab.json', 'test/released/6c409736/labs/four-nodes/lab.json'],
  experiment: ['experiment.json', 'test/released/14b05486/experiments/raft-live.json'],
  submission: ['a.handin', 'test/released/6c409736/hand-ins/four-nodes.handin'],
  history: ['stale-read.edn', 'resources/histories/stale-read.edn'],
  picture: ['icon.png', 'resources/icon.png'],
} as const

export type SampleKind = keyof typeof samples

/** Puts a file of that kind into the folder, and returns its path. */
export function sampleFile(folder: string, kind: SampleKind): string {
  const [name, source] = samples[kind]
  const bytes = readFileSync(join(rootFolder, source))
  writeFileSync(join(folder, name), source.endsWith('.gz') ? gunzipSync(bytes) : bytes)
  return join(folder, name)
}
