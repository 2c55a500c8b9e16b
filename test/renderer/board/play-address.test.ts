import { expect, test } from 'vitest'
import { formatPlayState, parsePlayState } from '../../../src/renderer/stores/library/play-address.ts'

const state = {
  step: 3,
  moves: ['crash n1', 'request a,b;100%', 'deliver n1>n2 Vote #2'],
  switched: ['disk', 'once'],
  answer: null,
}
const text = formatPlayState(state)!

test('a place in a play survives its link, whatever its moves are called', () => {
  expect(parsePlayState(text)).toEqual({ state, isDamaged: false })
})

test('a link that is cut short anywhere is damaged, and keeps only whole moves', () => {
  for (let length = 1; length < text.length; length++) {
    const { state: read, isDamaged } = parsePlayState(text.slice(0, length))
    expect(isDamaged).toBe(true)
    expect(read.moves).toEqual(state.moves.slice(0, read.moves.length))
  }
})

test('a link with a changed letter is damaged', () => {
  expect(parsePlayState(text.replace('crash n1', 'crash n2')).isDamaged).toBe(true)
})
