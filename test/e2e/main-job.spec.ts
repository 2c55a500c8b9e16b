import { readFileSync } from 'node:fs'
import { test } from './app.fixture.ts'
import { doMainJob } from './main-job.ts'

test.use({ reducedMotion: 'no-preference' })

test('A live Raft cluster survives a crash by mouse, and the run is exported as a report', ({ app }) =>
  doMainJob(app, async (start) => {
    const [download] = await Promise.all([app.waitForEvent('download'), start()])
    return readFileSync(await download.path(), 'utf8')
  }))
