import { expect, test } from 'vitest'
import type { MessageMark } from '../../src/contract/session.ts'
import { heardAfter, heardWithin } from '../../src/renderer/workbench/stores/heard-messages.ts'

const mark = (id: number): MessageMark => ({ id, sentUs: id, endUs: id }) as MessageMark

test('messages that frames left out are counted all the same', () => {
  const busy = heardAfter([], { messages: { sample: [mark(1), mark(2)], of: 100 }, retold: [] })
  const heard = heardAfter(busy, { messages: { sample: [mark(3)], of: 1 }, retold: [mark(2)] })
  expect(heardWithin(heard, { fromUs: 0, untilUs: 9 }, 10).of).toBe(101)
  expect(heardWithin(heard, { fromUs: 3, untilUs: 9 }, 10).of).toBe(1)
})
