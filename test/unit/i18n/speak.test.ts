import { expect, test } from 'vitest'
import { sentence } from '../../../src/core/model/sentence.ts'
import { speak } from '../../../src/core/i18n/speak.ts'

test('a key that is named like a client is labelled as a key', () => {
  const read = (key: string) => sentence('story.read', { client: 'c1', key, value: 181 })
  expect(speak(read('c1'), 'en')).toBe('c1 reads key c1 and gets 181.')
  expect(speak(read('c1'), 'zh-CN')).toBe('c1 读取键 c1，得到 181。')
  expect(speak(read('k1'), 'en')).toBe('c1 reads k1 and gets 181.')
  const invoked = sentence('trace.invoked', { client: 'c2', operation: 'increment c1 by 3' })
  expect(speak(invoked, 'en')).toBe('c2 invokes increment key c1 by 3')
})

test('a failure reason that a trace stores in English is shown in the current wording', () => {
  const timedOut = sentence('trace.completed.info', { client: 'c1', reason: 'no answer in time' })
  expect(speak(timedOut, 'en')).toBe('c1: unknown outcome (timeout)')
  expect(speak(timedOut, 'zh-CN')).toBe('c1：结果未知（超时）')
})
