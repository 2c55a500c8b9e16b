import { expect, test } from 'vitest'
import { playView } from '../../../src/core/board/play-view.ts'
import { startOfPlay } from '../../../src/core/lab/board/saved-play.ts'
import { findPlay } from '../../../src/host/plays/saved-plays.ts'

test("the right answers to the decisions in Raft's walkthroughs are not all in one place", () => {
  const places = ['raft-election', 'raft-write', 'raft-new-leader'].map(findPlay).flatMap((play) =>
    play.script.flatMap((_, step) => {
      const { question } = playView(play, { ...startOfPlay, step })
      return question?.choices.findIndex(({ id }) => id === question.key) ?? []
    }),
  )
  expect(new Set(places).size).toBeGreaterThan(1)
})
