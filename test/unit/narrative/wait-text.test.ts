import { expect, test } from 'vitest'
import type { Obstacle } from '../../../src/core/model/results/wait-chain.ts'
import type { AnswerCount } from '../../../src/core/model/wait.ts'
import { obstaclesText } from '../../../src/core/narrative/wait-text.ts'
import { indirect } from '../../../src/core/protocol/_parts/waits.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'

const votes = { has: 1, needs: 3 }

/** n1 has its own vote, needs three, and asks n2 to n5, which have these obstacles. */
function stated(obstacles: readonly (Obstacle | null)[], count: AnswerCount = votes): string | null {
  const sources = obstacles.map((obstacle, index) => ({ node: `n${index + 2}`, obstacle }))
  const text = obstaclesText([
    { node: 'n1', kind: 'votes', text: verbatim('votes'), rule: null, count, sources },
  ])
  return text && formatText(text, 'en')
}

test('nodes that are out of reach are blamed only if the others cannot make up the quorum', () => {
  expect(stated(['down', null, null, null])).toBeNull()
  expect(stated(['down', 'partition', null, null])).toBeNull()
  expect(stated(['down', 'down', 'down', null])).toBe('n2, n3 and n4 are down')
})

test('a node that is down is blamed if the others cannot answer by themselves', () => {
  expect(stated(['down', null, null, null], indirect(votes))).toBe('n2 is down')
})

test('a slow disk is stated even so, because the other nodes may have one that the trace does not show yet', () => {
  expect(stated(['slow-disk', null, null, null])).toBe('n2 is waiting for its disk')
})
