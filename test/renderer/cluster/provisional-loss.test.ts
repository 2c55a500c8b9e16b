import { expect, test } from 'vitest'
import type { SessionState } from '../../../src/contract/session.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { useDataAnswer } from '../../../src/renderer/stores/run/result/data-answer.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { fakeApp } from '../fake-app.ts'
import { installApp } from '../mounted.ts'
import { frame, state } from '../samples.ts'

function lostWritesShown(phase: SessionState['phase'], lostWrites: number | null): number | null {
  const empty = measure([])
  const measures = { ...empty, consistency: { ...empty.consistency, lostWrites } }
  useSession().handleFrames(frame({ state: state({ phase }), measures }))
  return useDataAnswer().answer.lostWrites
}

test.each([null, 2])(
  'a loss that later final reads may refute is shown only at the end, after %j before',
  (known) => {
    installApp(fakeApp({}))
    expect([
      lostWritesShown('running', known),
      lostWritesShown('finishing', 3),
      lostWritesShown('checking', 3),
      lostWritesShown('done', 3),
    ]).toEqual([known, known, known, 3])
  },
)
