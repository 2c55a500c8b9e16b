import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { languages } from '../../../src/core/text/language.ts'
import { readRunFile } from '../../../src/host/recording/run-file.ts'
import { renderRunReport } from '../../../src/host/run-store/run-report.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { releasedCopy } from '../released-fixtures.ts'
import { unformattedIn, viewsOf } from './every-view.ts'

const released = new URL('../../released/', import.meta.url)
const lostWriteOf = (release: string): URL =>
  new URL(`${release}/runs/raft-lost-write.faultline.gz`, released)
const releases = readdirSync(released).filter((name) => existsSync(lostWriteOf(name)))

test.each(releases)('a run of release %s has its faults named and its answers in every view', (release) => {
  const path = join(scratchFolder(), 'run.faultline')
  writeFileSync(path, gunzipSync(readFileSync(lostWriteOf(release))))
  const run = readRunFile(path)
  for (const language of languages)
    for (const text of Object.values(viewsOf(run, language)))
      expect([unformattedIn(text), text.match(/NaN|undefined/)]).toEqual([[], null])
  const report = [...renderRunReport(path, 'html', 'en')].join('')
  expect(report).toMatch(/<figure class="moment.*faultline:#/s)
  expect(report).not.toMatch(/\bNaN\b|undefined/)
  const { verbose, markdown, html } = viewsOf(run, 'en')
  for (const text of [verbose, markdown, html]) {
    expect(text).toMatch(/Crash of n\d/)
    expect(text).toMatch(/Start.*\d+ on time.*A row counts/s)
    expect(text).toMatch(/No, (at least )?\d+ writes? lost/)
    expect(text).not.toMatch(/Stopped at|Passed/)
  }
})

test('a steered live run of release 9a6ca551 is worded in every view', () => {
  const run = readRunFile(join(releasedCopy('9a6ca551', 'runs'), 'steered.faultline'))
  for (const language of languages)
    for (const text of Object.values(viewsOf(run, language)))
      expect([unformattedIn(text), text.match(/NaN|undefined/)]).toEqual([[], null])
  expect(viewsOf(run, 'en').markdown).toMatch(/Crash of n\d/)
})
