import { expect, test } from 'vitest'
import { ownLines } from '../../desktop/program-logs.ts'

test('the desktop tests take an error of the app for its own, but no line of macOS or Chromium', () => {
  const foreign = [
    '2027-01-02 10:11:12.345 Faultline[123:4567] +[IMKClient subclass]: chose IMKClient_Modern',
    '2027-01-02 10:11:12.345 Faultline Helper (Renderer)[124:4568] CoreText note',
    '[12:0102/101112.345:ERROR:bus.cc(408)] Failed to connect to the bus',
  ]
  const own = ['TypeError: run is undefined', '[12:0102/101112.345:INFO:CONSOLE:1] "Uncaught Error"']
  expect(ownLines([...foreign, ...own].join('\r\n'))).toEqual(own)
})
