/** Replays a play on the correct protocol. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Json } from '../base/json.ts'
import type { CorrectProtocol, PuzzleReplay, PuzzleRules } from '../lab/puzzle.ts'
import type { TraceEvent } from '../trace/event.ts'
import { Play } from './play.ts'

export function correctRules(rules: PuzzleRules, { config }: CorrectProtocol): PuzzleRules {
  const { experiment } = rules
  return {
    ...rules,
    experiment: { ...experiment, mutant: null, config: { ...experiment.config, ...config } },
  }
}

/** `moves` must be possible. `differsAt` is null if no move shows a difference. */
export function correctReplay(
  rules: PuzzleRules,
  correct: CorrectProtocol,
  moves: readonly string[],
): { readonly frames: PuzzleReplay['frames']; readonly differsAt: number | null } {
  const [play, other] = [new Play(rules), new Play(correctRules(rules, correct))]
  const frames = moves.map((text) => ({
    played: { ...play.take(text)!, position: play.position },
    correct: { ...(other.take(text) ?? { move: null, events: [] }), position: other.position },
  }))
  const outputs = (events: readonly TraceEvent[]): string => outputsOf(events, correct.differsIn)
  const index = frames.findIndex((frame) => outputs(frame.played.events) !== outputs(frame.correct.events))
  return { frames, differsAt: index === -1 ? null : index + 1 }
}

/** The messages and notes with these names, without their times and ids. */
function outputsOf(events: readonly TraceEvent[], names: readonly string[]): string {
  const outputs = events.flatMap((event): unknown[] => {
    if (event.kind === 'sent' && names.includes(event.message.type))
      return [[event.from, event.to, event.message]]
    return event.kind === 'noted' && names.includes(event.note.kind) ? [[event.node, event.note]] : []
  })
  return canonicalJson(outputs as Json)
}
