/** The faces of the controller and of a server. */
import { ringPositionOf } from '../../model/algorithms/hash-ring.ts'
import type { Chip, NodeFace } from '../../model/display/node-face.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { chipsRow, headOf, keyChips, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import type { KeyRecord } from './messages.ts'
import { ringShareOf } from './placement.ts'
import { awaitedBy } from './recovery.ts'
import type { Controller, Server, ShardingState } from './state.ts'

export function face(node: ShardingState, context: FaceContext): NodeFace {
  if (node.role === 'controller') return controllerFace(node, context)
  return context.isOnBoard ? wholeServerFace(node, context) : serverFace(node, context)
}

function controllerFace({ configurations, last }: Controller, { view, isOnBoard }: FaceContext): NodeFace {
  const rows = [
    textRow('sharding.owners', configurations.at(-1)?.owners.join(' ') ?? null),
    ...(last === null || isOnBoard ? [] : [textRow('sharding.moved', `${last.moved} / ${last.keys}`)]),
  ]
  return { ...headOf(view), rows }
}

function serverFace(node: Server, { view }: FaceContext): NodeFace {
  const { records, outbox } = node.durable
  const awaited = awaitedBy(node)
  const leaving = [...outbox.values()].reduce((sum, bundle) => sum + Object.keys(bundle.records).length, 0)
  return {
    ...headOf(view),
    subtitle: textFor('face.keys', { count: records.size }),
    rows: [
      ...(awaited.length === 0 ? [] : [textRow('sharding.awaiting', awaited.join(' '))]),
      ...(leaving === 0 ? [] : [textRow('sharding.leaving', leaving)]),
      chipsRow('data', keyChips(view, records.size)),
    ],
  }
}

/** The board has few keys, so the face names them all, in their order on the ring. */
function wholeServerFace(node: Server, { view }: FaceContext): NodeFace {
  const { self, now, rules, durable } = node
  const awaited = awaitedBy(node)
  const leaving = [...durable.outbox.values()].flatMap(({ records }) => Object.entries(records))
  const share = now === null ? 0 : ringShareOf(now, self, rules)
  const isOutside = view.shape === 'outside'
  const role = isOutside
    ? durable.outbox.size > 0
      ? 'leaving'
      : 'spare'
    : awaited.length > 0
      ? 'receiving'
      : null
  const openMeaning = textFor('face.sharding.unconfirmed')
  return {
    ...headOf(view),
    ...(role !== null && { title: textFor(`face.sharding.role.${role}`) }),
    subtitle: share === 0 ? null : textFor('face.sharding.share', { percent: (100 * share).toFixed(1) }),
    rows: [
      ...(isOutside && durable.records.size === 0
        ? []
        : [chipsRow('sharding.keys', { chips: namedChips([...durable.records], null) }, 'none')]),
      ...(leaving.length === 0
        ? []
        : [chipsRow('sharding.unconfirmed', { chips: namedChips(leaving, 'open'), openMeaning })]),
      ...(awaited.length === 0 ? [] : [textRow('sharding.awaiting', awaited.join(' '))]),
    ],
  }
}

/** A key shows its value once that has been changed. */
function namedChips(records: readonly (readonly [string, KeyRecord])[], mark: Chip['mark']): Chip[] {
  return records
    .toSorted(([a], [b]) => ringPositionOf(a) - ringPositionOf(b))
    .map(([name, { value, version }]) => ({
      name,
      text: verbatim(version > 1 ? `${name}=${JSON.stringify(value)}` : name),
      value: verbatim(JSON.stringify(value)),
      mark,
    }))
}
