import { zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { submissionKind, submissionText } from '../../../src/contract/submission-file.ts'

const start = `{"kind":"${submissionKind}","student":"`

test.each([
  [
    'a Word file',
    zipSync({ 'word/document.xml': Uint8Array.of(0xff) }, { level: 0 }),
    'not a lab submission',
  ],
  ['a PDF file', Buffer.from('%PDF-1.4\n%\xd3\xeb\xe9\xe1', 'latin1'), 'not a lab submission'],
  ['UTF-16 without its mark', Buffer.from(start, 'utf16le'), 'UTF-16 without a byte order mark'],
])('%s is refused with its own reason', (_, bytes, reason) => {
  expect(() => submissionText(bytes)).toThrow(reason)
})

test('a submission in Latin-1 loses only its invalid bytes', () => {
  expect(submissionText(Buffer.from(`${start}José"}`, 'latin1'))).toBe(`${start}Jos\uFFFD"}`)
})

test('a submission is read wherever its kind stands', () => {
  const text = JSON.stringify({ notes: 'é'.repeat(600), kind: submissionKind })
  expect(submissionText(Buffer.from(text))).toBe(text)
})
