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

test(
  'While the run is paused, an in-flight message can be held and released',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    await bench.setUp()
    await bench.run()
    const leader = await bench.leaderId()
    await bench.button('bench.pause').click()
    await expect(bench.phase).toHaveText(t('phase.paused'))

    // Fire the leader's heartbeat timer, which sends a message to each follower.
    await bench.button('bench.nextSteps').click()
    const next = app.getByRole('region', { name: t('message.whatNext') })
    await next.getByRole('button', { name: new RegExp(`^heartbeat timer\\s+${leader}`) }).click()
    await app.keyboard.press(leader.slice(1))
    await bench.inspector.getByRole('tab', { name: t('inspector.messages') }).click()
    const sent = bench.inspector.getByRole('row', { name: t('fate.travelling') }).first()
    await sent.getByRole('button').click()

    const message = app.getByRole('region', { name: t('message.title'), exact: true })
    await message.getByRole('button', { name: t('message.hold') }).click()
    const held = next.getByRole('button', { name: t('message.held') })
    await expect(held).toHaveCount(1)
    await held.click()
    await expect(held).toHaveCount(0)
    await expect(message).toContainText('delivered after')
    await app.keyboard.press('Escape')
    await expect(message).toHaveCount(0)
  },
)
