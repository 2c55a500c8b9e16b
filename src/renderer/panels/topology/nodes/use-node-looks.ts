/** How each node of the topology looks at the playhead, in the user's language. */
import { computed, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../../contract/session.ts'
import { faceOf, type NodeFace } from '../../../../core/model/display/node-face.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { definitionsIn } from '../../../kit/prose/glossary-terms.ts'
import { addressToken } from '../../../../core/diagram/address-token.ts'
import { shownRoleKey } from '../../../../core/protocol/_user-code/code-explain.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { useLastViews } from '../../../stores/run/cluster/last-views.ts'
import { appearanceColour, nodeAppearance, type NodeAppearance } from '../../../stores/run/node-appearance.ts'
import { useNodeAlias } from '../../../stores/run/use-maelstrom-names.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import type { RingMember } from '../../../../core/diagram/ring-arcs.ts'
import { formatSuspicions, suspicionsOf } from './suspicion.ts'
import { useNodeLabels } from './use-node-labels.ts'
import { useNodeStatus, type BadgeDisplay } from './use-node-status.ts'

export interface NodeLook {
  readonly id: NodeId
  readonly appearance: NodeAppearance
  /** The colour token of its circle, its role and its votes. */
  readonly colour: string
  /** It leads, campaigns or is stuck, so its exchanges have its colour. */
  readonly isActive: boolean
  readonly role: string
  /** Its role in the protocol's own word, or why it does not run. */
  readonly status: string
  readonly line: string
  /** The line is only a follower's term, ballot or view. */
  readonly isLineRoutine: boolean
  readonly addition: string
  readonly tally: { readonly count: number; readonly needed: number } | null
  readonly badges: readonly BadgeDisplay[]
  /** The accessible name, which begins with the id and the status. */
  readonly name: string
  readonly tooltip: string
}

/** A look keeps its identity while it is equal, so that a frame redraws only the nodes that it changes. */
export function useNodeLooks(
  ids: Ref<readonly NodeId[]>,
  frames: Ref<readonly NodeFrame[]>,
  ring: Ref<readonly RingMember[]>,
): ComputedRef<ReadonlyMap<NodeId, NodeLook>> {
  const workbench = useWorkbench()
  const lastViews = useLastViews()
  const statusOf = useNodeStatus()
  const labels = useNodeLabels()
  const aliasOf = useNodeAlias()

  /** A paused node keeps its role. A crashed one has none, and names below that a special role that it had. */
  function wordsOf(
    id: NodeId,
    appearance: NodeAppearance,
    face: NodeFace | null,
    status: string,
  ): [string, string] {
    const title = (of: NodeFace | null): string =>
      of === null ? '' : localize({ ...of.title, key: shownRoleKey(of.title.key) }, { initial: 'upper' })
    if (appearance === 'idle') return ['', t('bench.notStarted')]
    if (appearance === 'paused') return [title(face), status]
    if (appearance !== 'down')
      return [title(face), aliasOf(id)?.label ?? (face?.subtitle ? localize(face.subtitle) : '')]
    const last = lastViews.of(id)
    const before = last === null ? null : faceOf(last)
    const hadRole = before !== null && !['follower', 'outside'].includes(before.shape)
    return [
      status.charAt(0).toUpperCase() + status.slice(1),
      hadRole ? t('topology.was', { role: before.title }) : '',
    ]
  }

  function lookOf(id: NodeId): NodeLook {
    const frame = frames.value.find(({ node }) => node === id)
    const appearance = nodeAppearance(frame)
    const face = frame?.view ? faceOf(frame.view) : null
    const status = statusOf(frame, {
      atUs: workbench.nowUs,
      faults: workbench.faults,
      events: workbench.feedEvents,
    })
    const [role, line] = wordsOf(id, appearance, face, status.role)
    const rivals = frames.value.filter(
      ({ node, up, view }) => frame?.view?.leads && up && view?.leads && node !== id,
    )
    const hasRivalProposers = workbench.protocol?.leadsBriefly === true
    const badges = [
      ...status.badges,
      ...(hasRivalProposers ? [] : rivalry(rivals, frame?.view?.epoch ?? 0)),
      ...suspicion(id, frames.value),
    ]
    const isReplaced = badges.some(({ isInLine }) => isInLine)
    const isActive = appearance === 'leader' || appearance === 'candidate' || appearance === 'blocked'
    const member = ring.value.find(({ node }) => node === id)
    const colourOf = (): string => {
      if (isActive && hasRivalProposers) return addressToken(id)
      return member !== undefined && appearance === 'follower' ? member.colour : appearanceColour(appearance)
    }
    const tally = appearance === 'paused' ? null : (face?.tally ?? null)
    const addition = face?.addition && appearance !== 'down' ? localize(face.addition) : ''
    const name = [
      id,
      status.role,
      appearance === 'paused' ? '' : line,
      addition,
      tally === null
        ? ''
        : t('topology.tally', { label: localize(tally.label), count: tally.count, needed: tally.needed }),
      member === undefined ? '' : t('topology.share', { percent: Math.round(100 * member.share) }),
      ...badges.map(({ label }) => label),
    ]
      .filter((part) => part !== '')
      .join(', ')
    return {
      id,
      appearance,
      colour: colourOf(),
      isActive,
      role,
      status: appearance === 'idle' ? '' : status.role,
      line: isReplaced ? t('topology.replacedLine', { line }) : line,
      isLineRoutine:
        appearance === 'follower' && tally === null && addition === '' && line === labels.epoch(frame),
      addition,
      tally: tally && { count: tally.count, needed: tally.needed },
      badges,
      name,
      tooltip: aliasOf(id)?.hint ?? '',
    }
  }

  const keys = new Map<NodeId, string>()
  return computed((before) => {
    const looks = ids.value.map((id): [NodeId, NodeLook] => {
      const look = lookOf(id)
      const key = JSON.stringify(look)
      const kept = keys.get(id) === key ? before?.get(id) : undefined
      keys.set(id, key)
      return [
        id,
        kept ?? { ...look, tooltip: [look.tooltip || look.name, ...definitionsIn(look.line)].join('\n') },
      ]
    })
    return before?.size === looks.length && looks.every(([id, look]) => before.get(id) === look)
      ? before
      : new Map(looks)
  })
}

/** A leader that has been replaced breaks no guarantee, so it gets only a note. */
function rivalry(rivals: readonly NodeFrame[], epoch: number): BadgeDisplay[] {
  const [newest] = rivals.toSorted((a, b) => b.view!.epoch - a.view!.epoch)
  if (newest !== undefined && newest.view!.epoch > epoch) {
    const { node } = newest
    return [
      {
        icon: 'fork',
        tone: 'note',
        text: t('topology.replaced', { node }),
        label: t('topology.replacedHint', { node }),
        isInLine: true,
      },
    ]
  }
  const nodes = rivals.flatMap(({ node, view }) => (view!.epoch === epoch ? node : []))
  if (nodes.length === 0) return []
  const text = t('topology.rival', { nodes: nodes.join(' '), count: nodes.length })
  return [{ icon: 'fork', tone: 'fault', text, label: text }]
}

function suspicion(id: NodeId, frames: readonly NodeFrame[]): BadgeDisplay[] {
  const suspicions = suspicionsOf(id, frames)
  if (suspicions.length === 0) return []
  const text = t(suspicions.some(({ state }) => state === 'dead') ? 'topology.dead' : 'topology.suspected')
  const label = t('topology.doubted', { who: formatSuspicions(suspicions, t('topology.dead')) })
  return [{ icon: 'eye', tone: 'fault', text, label }]
}
