/** A Dynamo node's face: its keys, its hints, and the quorum of the request that it coordinates. */
import type { NodeFace, Tally } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, entriesMax, headOf, keyChips, tallyOf, tallyRows, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import { countResponses } from './coordinator.ts'
import { rowOf } from './describe.ts'
import { valuesText } from './explain.ts'
import type { DynamoNode, PendingOperation } from './state.ts'

const hintsMax = 3

export function face(node: DynamoNode, { view }: FaceContext): NodeFace {
  const { versions, hints } = node.durable
  const { copies, readQuorum, writeQuorum } = node.settings
  const pending = [...node.works.values()].at(-1)
  const tally = pending === undefined ? null : answersOf(node, pending)
  const kept = [...hints.values()]
    .slice(-hintsMax)
    .map((hint) => `${hint.owner}: ${hint.key}=${valuesText(hint.versions)}`)
  // The view lists only the keys that were written since the last start.
  const keys = versions.size > entriesMax && node.recent.length > 0 ? node.recent : [...versions.keys()]
  const log = keys.slice(-entriesMax).map((key) => rowOf(node, key))
  return {
    ...headOf(view),
    // In a larger cluster, a node is a replica of only some keys.
    title: textFor(copies < node.nodes.length ? 'face.dynamo.node' : 'face.dynamo.replica'),
    subtitle: textFor('face.dynamo.holds', { keys: versions.size, hints: hints.size }),
    detail: textFor('face.dynamo.sizes', { copies, readQuorum, writeQuorum }),
    tally: pending?.isAnswered === false ? tally : null,
    timer: pending?.isAnswered === false ? `work ${pending.id}` : null,
    rows: [
      chipsRow('data', keyChips({ ...view, log }, versions.size, 'siblings')),
      ...(kept.length === 0 ? [] : [textRow('dynamo.hints', kept.join('; '))]),
      ...tallyRows(tally),
    ],
  }
}

function answersOf({ rules, settings }: DynamoNode, pending: PendingOperation): Tally {
  const { kind } = pending.phase
  const needed = rules.quorum(kind === 'reading' ? settings.readQuorum : settings.writeQuorum)
  return tallyOf(`dynamo.${kind}`, countResponses(pending), needed, pending.slots.length)
}
