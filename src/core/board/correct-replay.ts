/** Replays a play on the correct protocol. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Json } from '../base/json.ts'
import type { CorrectProtocol, PuzzleReplay, PuzzleRules } from '../lab/board/puzzle.ts'
import type { NodeId } from '../model/identity.ts'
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
): Omit<PuzzleReplay, 'predicted'> {
  const [play, other] = [new Play(rules), new Play(correctRules(rules, correct))]
  const frames = moves.map((text) => ({
    played: { ...play.take(text)!, position: play.position },
    correct: { ...(other.take(text) ?? { move: null, events: [], reasons: [] }), position: other.position },
  }))
  const outputs = (events: readonly TraceEvent[]): string => outputsOf(events, correct.differsIn)
  const index = frames.findIndex((frame) => outputs(frame.played.events) !== outputs(frame.correct.events))
  const frame = frames[index]
  if (frame === undefined) return { frames, differsAt: null, differingNodes: [] }
  const outputsBy = (node: NodeId, events: readonly TraceEvent[]): string =>
    outputs(events.filter((event) => ('node' in event ? event.node : 'from' in event && event.from) === node))
  const differingNodes = frame.played.position.nodes
    .map(({ node }) => node)
    .filter((node) => outputsBy(node, frame.played.events) !== outputsBy(node, frame.correct.events))
  return { frames, differsAt: index + 1, differingNodes }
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
