import { globSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { kindOf } from '../../src/renderer/app/files/file-kind.ts'

test.each([
  ['test/released/*/runs/raft-simulated.faultline.gz', 'run'],
  ['test/released/*/campaigns/*.campaign.gz', 'comparison'],
  ['test/released/*/experiments/*.json', 'experiment'],
  ['test/released/*/labs/*/lab.json', 'lab'],
  ['test/released/*/hand-ins/*.handin', 'submission'],
  ['test/released/*/progress-backup.json', 'progress'],
  ['{test/released,test/inputs,resources}/**/*.{edn,jsonl,log}', 'history'],
  ['resources/pictures/*.{png,gif}', null],
])('each of %s is recognised by its content as %s', async (pattern, kind) => {
  const paths = globSync(pattern)
  expect(paths.length).toBeGreaterThan(0)
  for (const path of paths) {
    const bytes = path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)
    expect(await kindOf(new File([bytes], 'renamed')), path).toBe(kind)
  }
})
