/** Releases up to 0.8.0 stored no rows of moves, so opening such a run infers them. */
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { releases } from '../../../src/core/lab/revision.ts'
import { readRunFile, writeRunFile } from '../../../src/host/recording/run-file.ts'
import { breadth } from '../../soak.ts'
import { releasedCopy } from '../released-fixtures.ts'

const withoutRows = releases.slice(releases.indexOf('b299d919'))

test.each(breadth(['713ecdee'], withoutRows))(
  'each fault in a run of release %s has a row, which a copy of the run keeps',
  (release) => {
    const folder = releasedCopy(release, 'runs')
    for (const name of globSync('*.faultline', { cwd: folder })) {
      const run = readRunFile(join(folder, name))
      const injected = run.events.flatMap((event) => (event.kind === 'injected' ? event.fault : []))
      const rows = run.moveRows.flatMap((row) => (row.kind === 'fault' ? row.fault : []))
      expect(rows, name).toEqual(injected)
      writeRunFile(join(folder, 'copy'), run)
      expect(readRunFile(join(folder, 'copy')).moveRows, name).toEqual(run.moveRows)
    }
  },
)
