import { expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import { appendReceived, receivedWithin } from '../../../src/renderer/stores/run/session/received-messages.ts'

const mark = (id: number): MessageMark => ({ id, sentUs: id, endUs: id }) as MessageMark

test('messages that sampling omitted from a frame are still counted', () => {
  const busy = appendReceived([], { messages: { sample: [mark(1), mark(2)], of: 100 }, updatedMessages: [] })
  const received = appendReceived(busy, {
    messages: { sample: [mark(3)], of: 1 },
    updatedMessages: [mark(2)],
  })
  expect(receivedWithin(received, { fromUs: 0, untilUs: 9 }, 10).of).toBe(101)
  expect(receivedWithin(received, { fromUs: 3, untilUs: 9 }, 10).of).toBe(1)
})
