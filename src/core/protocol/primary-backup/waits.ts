/**
 * Says what a server with a request is waiting for, and why the view service cannot replace a failed primary.
 */
import type { NodeId } from '../../model/identity.ts'
import type { RequestSubject, Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import {
  anyOneOf,
  fromNodes,
  fromTimer,
  indirect,
  isFor,
  redirecting,
  refusing,
  waiting,
} from '../_parts/waits.ts'
import { hasHealthyPrimary, viewServiceOf } from './membership.ts'
import type { PendingReply, PrimaryBackupState, Progress, Server, ViewService } from './state.ts'

export function waitOf(state: PrimaryBackupState, subject: WaitSubject): Wait | null {
  if (state.role === 'view-service') return serviceWait(state, subject)
  if (subject.kind !== 'request') return state.repair === null ? null : repairWait(state)
  const { standing, pending } = state.volatile
  if (standing === 'collecting') return collectingWait(state)
  if (standing !== 'primary') return refusalWait(state, subject)
  const reply = pending.find((one) => isFor(subject, one))
  return reply === undefined ? null : backupsWait(state, reply)
}

/**
 * PB-3, PB-4: as in `sendReadyReplies`, enough backups must store the record at `index`. For a read, they must then confirm
 * that the node is still the primary, by answering its `round` of messages or a later one. A write has no round.
 */
function backupsWait(node: Server, { index, round }: PendingReply): Wait {
  const { self, volatile, rules, settings } = node
  const backups = volatile.progress.size
  const lacksRecord = index > volatile.commit
  const needs = lacksRecord ? rules.writeQuorum(settings, backups) : rules.readQuorum(settings, backups)
  const hasAnswered = (progress: Progress): boolean =>
    lacksRecord ? progress.match >= index : progress.round >= (round ?? 0)
  const missing = [...volatile.progress]
    .filter(([, progress]) => !hasAnswered(progress))
    .map(([name]) => name)
  const count = { has: backups - missing.length, needs }
  // A semi-synchronous primary may stop waiting for its backups after a timeout.
  const mayDegrade = settings.mode === 'semi-synchronous' && settings.mayDegrade
  const timeout = mayDegrade ? [fromTimer('beat')] : []
  const answers = fromNodes(missing, ['Replicated'])
  const rule = lacksRecord ? 'backups-first' : 'confirm-read'
  // The view has too few backups, so even all of their answers would not do. A spare server must join first.
  if (backups < needs) {
    const text = textFor('wait.primary-backup.tooFewBackups', { node: self, needs, backups })
    const spares = otherServers(node).filter((server) => !volatile.progress.has(server))
    const sources = [...answers, newView(node), ...fromNodes(spares, ['Replicated'])]
    return waiting(text, sources, { count: indirect(count), rule, reason: 'recovery', alsoEndedBy: timeout })
  }
  const text = lacksRecord
    ? textFor('wait.primary-backup.copies', { node: self, index, ...count })
    : textFor('wait.primary-backup.confirmations', { node: self, ...count })
  return waiting(text, answers, {
    count,
    rule,
    timeoutAt: viewServiceOf(node.nodes),
    alsoEndedBy: [newView(node), ...timeout],
  })
}

/** PB-6: a new primary collects the logs of the previous view's members before it serves. */
function collectingWait(node: Server): Wait {
  const { self, durable, volatile } = node
  const predecessor = durable.view?.predecessor ?? null
  const members = predecessor === null ? [] : [predecessor.primary, ...predecessor.backups]
  const missing = members.filter((member) => member !== self && !volatile.collected.has(member))
  const logs = fromNodes(missing, ['Collected'])
  const alsoEndedBy = [newView(node)]
  if (node.repair !== null) {
    const { text, sources, needs, reason } = repairWait(node)
    return waiting(text, sources, { needs, reason, alsoEndedBy: [...alsoEndedBy, ...logs] })
  }
  const text = textFor('wait.primary-backup.collecting', { node: self, view: durable.view?.number ?? 0 })
  return waiting(text, logs, {
    rule: 'own-view',
    reason: 'election',
    timeoutAt: viewServiceOf(node.nodes),
    alsoEndedBy,
  })
}

/**
 * The wait of a server that does not serve: it redirects to the primary, or is named as the primary but cannot act as one
 * yet.
 */
function refusalWait(node: Server, request: RequestSubject): Wait {
  const { self, durable, volatile } = node
  const to = durable.view?.primary ?? self
  const rule = 'one-primary'
  if (to !== self) {
    const text = textFor('wait.primary-backup.follows', {
      node: self,
      to,
      service: viewServiceOf(node.nodes),
    })
    const redirect = redirecting(
      text,
      { to, request },
      { rule, reason: 'timeout', timeoutAt: viewServiceOf(node.nodes) },
    )
    return { ...redirect, sources: [...redirect.sources, newView(node)] }
  }
  if (volatile.hasLostState) {
    const text = textFor('wait.primary-backup.lostState', { node: self })
    return refusing(text, [newView(node)], { rule: 'ready-backup', reason: 'election' })
  }
  if (node.repair !== null) return { ...repairWait(node), alsoEndedBy: [newView(node)] }
  return refusing(textFor('wait.primary-backup.noView', { node: self }), [newView(node)], {
    rule,
    reason: 'election',
  })
}

function repairWait(node: Server): Wait {
  const sources = fromNodes(otherServers(node), ['Fetched', 'Transfer'])
  return refusing(textFor('wait.primary-backup.repair', { node: node.self }), sources, {
    reason: 'recovery',
    needs: anyOneOf(otherServers(node)),
  })
}

/**
 * The view service replaces a failed primary as soon as it may. If it has not, this says why: failover is manual, the
 * primary never acknowledged the view, or no backup is fit to succeed it.
 */
function serviceWait(service: ViewService, subject: WaitSubject): Wait | null {
  const { self, view, settings, rules } = service
  if (view === null) {
    const sources = fromNodes(otherServers(service), ['Ping'])
    return refusing(textFor('wait.primary-backup.noServer', { node: self }), sources, {
      rule: 'one-primary',
      reason: 'election',
      needs: anyOneOf(otherServers(service)),
    })
  }
  const { primary } = view
  if (hasHealthyPrimary(service, view)) {
    if (subject.kind !== 'request') return null
    const text = textFor('wait.primary-backup.refers', { node: self, to: primary })
    return redirecting(
      text,
      { to: primary, request: subject },
      { rule: 'silence', alsoEndedBy: [fromTimer('check')] },
    )
  }
  const values = { node: self, primary, view: view.number }
  const fromPrimary = fromNodes([primary], ['Ping'])
  const fromBackups = fromNodes(view.backups, ['Ping'])
  if (!settings.isAutomatic)
    return refusing(textFor('wait.primary-backup.manual', values), fromPrimary, {
      reason: 'operator',
      alsoEndedBy: fromBackups,
    })
  const rule = 'ready-backup'
  if (!rules.mayReplace(service.isAcknowledged))
    return refusing(textFor('wait.primary-backup.unacknowledged', values), fromPrimary, {
      rule,
      reason: 'recovery',
    })
  return refusing(textFor('wait.primary-backup.noSuccessor', values), [...fromPrimary, ...fromBackups], {
    reason: 'recovery',
    rule,
  })
}

/** The view service's announcement of the next view, which names a primary and its backups. */
function newView({ nodes }: Server): WaitSource {
  return { kind: 'node', node: viewServiceOf(nodes), messages: ['View'], about: { kind: 'peers' } }
}

function otherServers({ self, nodes }: PrimaryBackupState): NodeId[] {
  return nodes.filter((node) => node !== self && node !== viewServiceOf(nodes))
}
