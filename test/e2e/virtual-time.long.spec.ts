import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

/** Counts the animation frames that the page requests in half a second. */
function countAnimationFrames(): Promise<number> {
  return new Promise((resolve) => {
    const original = window.requestAnimationFrame
    let count = 0
    window.requestAnimationFrame = (draw) => {
      count++
      return original(draw)
    }
    window.setTimeout(() => {
      window.requestAnimationFrame = original
      resolve(count)
    }, 500)
  })
}

test.use({ reducedMotion: 'no-preference' })

test('Virtual time stops, goes on one event at a time, and resumes at a higher speed', async ({ app }) => {
  const bench = new Workbench(app)
  await bench.setUp()
  await bench.run()
  await bench.leaderId()

  await bench.button('bench.pause').click()
  await expect(bench.phase).toHaveText(t('phase.paused'))
  const stoppedAt = await bench.seconds()
  // After the last updates nothing is drawn.
  await expect.poll(() => app.evaluate(countAnimationFrames)).toBe(0)
  // The clock shows milliseconds, and one millisecond can hold a whole round of messages.
  for (let steps = 0; steps < 100 && (await bench.seconds()) === stoppedAt; steps++)
    await bench.button('bench.step').click()
  await expect.poll(() => bench.seconds()).toBeGreaterThan(stoppedAt)
  await expect(bench.phase).toHaveText(t('phase.paused'))

  await app.getByRole('combobox', { name: t('bench.speed') }).selectOption('10')
  await bench.button('bench.resume').click()
  await bench.runFor(5)
  expect((await request(app, 'session.get'))!.state.speed).toBe(10)
  await bench.finish()
  await expect(bench.verdict).toHaveText('Linearizability held')
})
