/** The faces of a replica of the lock service, of the resource and of a worker. */
import type { NodeFace } from '../../model/display/node-face.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { dataText, headOf, tallyRows, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import { electionOf } from '../raft/machine.ts'
import { dataOf, sessionOf, workerOf, type LockNode, type ReplicaNode, type WorkerNode } from './state.ts'

export function face(node: LockNode, { view }: FaceContext): NodeFace {
  if (node.kind === 'replica') return { ...headOf(view), ...replicaBody(node) }
  if (node.kind === 'worker') return { ...headOf(view), ...workerBody(node) }
  const data = dataText(view)
  const tokens = [...node.register.highest].slice(-2).map(([key, token]) => `${key} #${token}`)
  return {
    ...headOf(view),
    subtitle: data === '' ? null : verbatim(data.split(', ', 2).join(', ')),
    detail: null,
    rows: [textRow('data', data, 'empty'), textRow('lock.highestToken', tokens.join(', '))],
  }
}

function replicaBody(node: ReplicaNode): Pick<NodeFace, 'tally' | 'timer' | 'rows'> {
  const { holders, lastToken, sessions } = dataOf(node)
  const { tally, timer } = electionOf(node.member.state)
  const held = [...holders.values()].map(({ lock, session }) => `${lock}: ${workerOf(session)}`)
  return {
    tally,
    timer: timer === null ? null : `${node.group.name}.${timer}`,
    rows: [
      textRow('lock.lock', held.join(', '), 'lock.free'),
      textRow('lock.lastToken', lastToken),
      textRow('lock.sessions', [...sessions.keys()].join(' ')),
      ...tallyRows(tally),
    ],
  }
}

function workerBody(node: WorkerNode): Pick<NodeFace, 'subtitle' | 'detail' | 'rows'> {
  const section = [...node.jobs.values()].find((jobs) => jobs.length > 0)?.[0]!.section
  const stage = section?.stage === 'waiting' ? 'acquiring' : section?.stage
  const activity = textFor(`face.lock.phase.${stage ?? 'idle'}`, { value: section?.value ?? 0 })
  return {
    subtitle: section === undefined ? textFor('face.idle') : activity,
    detail: null,
    rows: [
      textRow('lock.activity', activity),
      ...(section?.token ? [textRow('lock.token', section.token)] : []),
      textRow('lock.session', node.isOpen ? sessionOf(node) : null),
    ],
  }
}
