import { expect, test } from './app.fixture.ts'
import { randomWalk } from './random-walk.ts'
import { t } from './screen-text.ts'

/** `FAULTLINE_WALK=7:1500` takes 1,500 actions from seed 7. */
const [seed = 1, count = 150] = process.env.FAULTLINE_WALK?.split(':').map(Number) ?? []

test(`A random walk from seed ${seed} meets no wrong error`, { tag: '@soak' }, async ({ app }, info) => {
  info.setTimeout(info.timeout * Math.ceil(count / 150))
  // Without a listener, a button that opens a file would wait for the dialog.
  app.on('filechooser', () => undefined)
  const { actions, problems } = await randomWalk(app, seed, count)
  await info.attach('actions', { body: actions.join('\n') })
  const rightErrors = [
    t('editor.correctFirst', { fields: '' }),
    t('myLabs.noBoardMoves'),
    t('labs.runLocked', { number: '#' }).split('#')[0]!,
  ]
  const wrong = problems
    .filter(({ text }) => !rightErrors.some((start) => text.startsWith(start)))
    .map(({ text, after }) => `${text} After: ${actions.slice(Math.max(0, after - 5), after + 1).join('; ')}`)
  expect(wrong).toEqual([])
  expect(new Set(actions).size, 'different actions').toBeGreaterThan(Math.min(count / 3, 100))
})
