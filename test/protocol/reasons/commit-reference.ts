/** Chapter 7 of Bernstein, Hadzilacos and Goodman, with presumed abort, as conditions on the reasons of 2PC and 3PC. */
import type { ThreePhaseState } from '../../../src/core/protocol/three-phase-commit/state.ts'
import { names, type Reference, type Step } from './random-play.ts'

type CommitStep = Step<ThreePhaseState>

/** A reason about one transaction: that of the input, unless the step goes on to others by itself. */
function about(check: (step: CommitStep, txid: string) => { if: boolean }, isOwn = true) {
  return (step: CommitStep, operands) => {
    const named = step.message?.txid ?? step.input.timer?.split(' ')[1]
    const txid = isOwn ? (named ?? operands.txid) : operands.txid
    return { txid, ...check(step, txid) }
  }
}

const transaction = (node, txid: string) => node.volatile.transactions.get(txid)
const isPrepared = (node, txid: string): boolean => node.durable.prepared.has(txid)
const hasCommitted = (node, txid: string): boolean => node.durable.commits.has(txid)
const hasAborted = (node, txid: string): boolean => node.volatile.closed.get(txid) === 'aborted'
const sentTo = ({ sent }: CommitStep, txid: string, ...types: string[]) =>
  sent.filter(({ message }) => message.txid === txid && types.includes(message.type))
const recipients = (step: CommitStep, txid: string, ...types: string[]): string =>
  names(sentTo(step, txid, ...types).map(({ to }) => to))
const voted = (step: CommitStep, txid: string, vote: string, reason?: string): boolean =>
  sentTo(step, txid, 'Vote').some(
    ({ message }) => message.vote === vote && (reason ?? message.reason) === message.reason,
  )
const lacking = (open, answered): string => names(open.participants.filter((node) => !answered.has(node)))
const accountsOf = (message): string =>
  names(message.accounts ?? message.changes.map(({ account }) => account))
const isQuiet = ({ before, after }: CommitStep): boolean =>
  String([...before.durable.commits.keys()]) === String([...after.durable.commits.keys()])
const writesOf = (node, txid: string): string =>
  (node.durable.prepared.get(txid)?.writes ?? [])
    .map(({ account, balance, delta }) => `${account} ${balance - delta}→${balance}`)
    .join(', ') || 'none'

function counted(applies: (votes: string[], all: number) => boolean) {
  return about(({ before, message, from }, txid) => {
    const open = transaction(before, txid)
    const votes = new Map(open.votes)
    if (message.type === 'Vote') votes.set(from, message.vote)
    return {
      if: applies([...votes.values()], open.participants.length),
      from,
      participants: names(open.participants),
      missing: lacking(open, votes),
    }
  })
}

const shared: Reference<ThreePhaseState> = {
  coordinatorStarts: ({ before: { durable } }) => ({
    if: true,
    txids: names([...durable.commits.keys(), ...(durable.preCommits?.keys() ?? [])]),
  }),
  participantStarts: ({ before }) => ({ if: true, txids: names(before.durable.prepared.keys()) }),
  startNoted: ({ after, message, from }) => ({ if: after.volatile.lives.get(from) === message.life, from }),
  startAnswered: ({ sent, from }) => ({ if: sent[0].message.type === 'Hello', from }),
  lateMessage: about((step) => ({
    if: step.sent.every(({ message }) => message.type === 'Abort') && isQuiet(step),
  })),
  invalidRequest: ({ input }) => ({ if: input.operation.f === 'read' }),
  redirected: ({ before }) => ({ if: before.role === 'participant', to: 'n1' }),
  asksForVotes: about(
    (step, txid) => ({
      if: !transaction(step.before, txid),
      participants: recipients(step, txid, 'Prepare', 'CanCommit'),
    }),
    false,
  ),
  asksForBalances: about(
    (step, txid) => ({ if: !transaction(step.before, txid), participants: recipients(step, txid, 'Read') }),
    false,
  ),
  votesMissing: counted((votes, all) => !votes.includes('no') && votes.length < all),
  allYes: counted((votes, all) => !votes.includes('no') && votes.length === all),
  oneNo: counted((votes) => votes.includes('no')),
  lateVote: about(({ before }, txid) => ({
    if: !['voting', 'reading'].includes(transaction(before, txid)?.phase),
  })),
  voteTimeout: about(({ before, after }, txid) => {
    const { phase, readers, votes } = transaction(before, txid)
    return {
      if: !transaction(after, txid) && !hasCommitted(after, txid),
      phase,
      missing: lacking(transaction(before, txid), phase === 'reading' ? readers : votes),
    }
  }),
  presumesAbort: about((step, txid) => ({
    if: !transaction(step.before, txid) && recipients(step, txid, 'Abort') === step.from,
  })),
  announcesCommit: about((step, txid) => ({
    if: step.input.kind === 'persisted' && hasCommitted(step.before, txid),
  })),
  acksMissing: about(({ before, after, from }, txid) => ({
    if: hasCommitted(after, txid),
    missing: lacking(transaction(before, txid), new Set(transaction(before, txid).acks).add(from)),
  })),
  resendsCommit: about((step, txid) => ({
    if: hasCommitted(step.before, txid),
    missing: recipients(step, txid, 'Commit', 'DoCommit'),
  })),
  forgets: about(({ before, from }, txid) => ({
    if: lacking(transaction(before, txid), new Set(transaction(before, txid).acks).add(from)) === 'none',
  })),
  votesYes: about((step, txid) => ({
    if: step.input.kind === 'persisted' && voted(step, txid, 'yes'),
    writes: writesOf(step.before, txid),
  })),
  lacksFunds: about((step, txid) => {
    const { changes } = step.before.volatile.waiting.get(txid)?.message ?? step.message
    const { account, delta } = changes.find((change) => change.delta < 0)
    return {
      if: voted(step, txid, 'no'),
      account,
      lacking: -delta - step.after.durable.balances.get(account),
    }
  }, false),
  restartedSince: about((step, txid) => ({
    if: voted(step, txid, 'no') && (step.message.readOnly || step.message.life !== step.before.durable.life),
  })),
  voteRepeated: about((step, txid) => ({
    if: (isPrepared(step.before, txid) || hasCommitted(step.before, txid)) && voted(step, txid, 'yes'),
  })),
  abortedAlready: about((step, txid) => ({ if: hasAborted(step.before, txid) && voted(step, txid, 'no') })),
  waitsForLock: about(({ before: { volatile }, message, sent }) => {
    const accounts = accountsOf(message)
    const held = [...volatile.locks.held].map(([account, holding]) => ({ ...holding, accounts: [account] }))
    const blockers = [...held, ...volatile.locks.queue].filter(
      (other) =>
        other.accounts.some((account) => accounts.includes(account)) &&
        (other.mode === 'exclusive' || message.type !== 'Read'),
    )
    return {
      if: sent.length === 0,
      accounts,
      holders: names(new Set(blockers.flatMap(({ txid, txids }) => txid ?? [...txids]))),
    }
  }),
  lockTaken: about((step, txid) => ({
    if: voted(step, txid, 'no', 'late'),
    accounts: accountsOf(step.message),
  })),
  lockTimeout: about((step, txid) => ({
    if: step.before.volatile.waiting.has(txid) && voted(step, txid, 'no'),
  })),
  abortsUnvoted: about(({ before, after }, txid) => ({
    if: !isPrepared(before, txid) && !hasCommitted(before, txid) && hasAborted(after, txid),
  })),
  commitsLocally: about(({ before, after }, txid) => ({
    if: isPrepared(before, txid) && hasCommitted(after, txid),
    writes: writesOf(before, txid),
  })),
  abortsLocally: about(({ before, after }, txid) => ({
    if: hasAborted(after, txid),
    writes: writesOf(before, txid),
  })),
  committedAlready: about((step, txid) => ({
    if: !isPrepared(step.before, txid) && recipients(step, txid, 'Ack') === step.from,
  })),
  balancesRead: about(
    (step, txid) => ({
      if: step.after.volatile.reading.has(txid),
      accounts: names(Object.keys(sentTo(step, txid, 'Values')[0].message.balances)),
    }),
    false,
  ),
  balancesRecorded: about(({ before, from }, txid) => ({
    if: true,
    missing: lacking(transaction(before, txid), new Set(transaction(before, txid).readers).add(from)),
  })),
  votesReadOnly: about((step, txid) => ({
    if: step.before.volatile.reading.has(txid) && voted(step, txid, 'read-only'),
  })),
  readExpired: about((step, txid) => ({
    if: step.before.volatile.reading.has(txid) && voted(step, txid, 'no'),
  })),
  readEnds: about(({ after, replies }, txid) => ({
    if: !transaction(after, txid) && replies[0].reply.value !== null,
  })),
}

export const twoPhaseReference: Reference<ThreePhaseState> = {
  ...shared,
  stillVoting: about(({ before, sent }, txid) => ({
    if: transaction(before, txid).phase === 'voting' && sent.length === 0,
  })),
  asksAround: about((step, txid) => ({
    if: isPrepared(step.after, txid) && recipients(step, txid, 'Inquiry').includes('n1'),
  })),
  tellsCommit: about(({ before }, txid) => ({ if: hasCommitted(before, txid) })),
  tellsAbort: about(({ before, sent }, txid) => ({
    if: !isPrepared(before, txid) && !hasCommitted(before, txid) && sent[0].message.outcome === 'abort',
  })),
  uncertainToo: about(({ before, sent }, txid) => ({
    if: isPrepared(before, txid) && sent[0].message.outcome === 'uncertain',
  })),
  peerUncertain: about(({ after, message, from }, txid) => ({
    if: message.outcome === 'uncertain' && isPrepared(after, txid),
    from,
  })),
}

const doubt = (node, txid: string) => node.volatile.doubts.get(txid)

function preAcks(applies: (missing: string, step: CommitStep) => boolean) {
  return about((step, txid) => {
    const open = transaction(step.after, txid)
    const missing = lacking(open, new Set([...open.preCommits, ...open.recovering]))
    return { if: applies(missing, step), missing }
  })
}

/** The termination rule. The states are the terminator's own, and those that it has been sent. */
function termination(
  applies: (states: string[], stage: string, step: CommitStep) => boolean,
  decision?: string,
) {
  return about((step, txid) => {
    const { before, after, message, from, input, config } = step
    const { reports, waiting, stage } = doubt(before, txid).termination
    const states = new Map(reports)
    if (input.kind === 'received')
      states.set(from, message.state ?? (message.type === 'PreCommitAck' ? 'pre-committed' : 'pre-aborted'))
    if (input.kind === 'fired' && config.termination === 'skeen')
      for (const site of waiting) states.delete(site)
    const { stage: stageNow } = doubt(after, txid).termination ?? {
      stage: doubt(after, txid).stage.replace(/ed$/, 'ing'),
    }
    if (decision !== undefined && stageNow !== stage) states.set(before.self, doubt(after, txid).stage)
    const list = [...states.values()]
    return {
      if:
        applies(list, stageNow, step) &&
        (decision === undefined || after.volatile.deciding.get(txid).decision === decision),
      states: [...states].map((state) => state.join(' ')).join(', '),
      basis: list.includes(decision) ? 'decided' : stageNow === 'asking' ? 'states' : 'round',
      isCommit: String(stageNow === 'pre-committing'),
    }
  })
}

export const threePhaseReference: Reference<ThreePhaseState> = {
  ...shared,
  siteSilent: (step) => ({
    if: step.before.volatile.silent.size + step.after.volatile.silent.size > 0,
    missing: recipients(step, undefined, 'Hello'),
  }),
  sendsPreCommit: about((step, txid) => ({
    if: !hasCommitted(step.after, txid) && sentTo(step, txid, 'PreCommit').length > 0,
  })),
  preAcksMissing: preAcks((missing) => missing !== 'none'),
  allPreCommitted: preAcks((missing) => missing === 'none'),
  commitsWithout: preAcks((missing, { input }) => missing !== 'none' && input.kind === 'fired'),
  noMajority: about(({ after }, txid) => ({
    if:
      2 * (transaction(after, txid).preCommits.size + 1) <= transaction(after, txid).participants.length + 1,
  })),
  adoptsDecision: about(({ after, message }, txid) => ({
    if: hasCommitted(after, txid) === (message.state === 'commit'),
    decision: message.state,
  })),
  preCommitted: about(({ after }, txid) => ({ if: doubt(after, txid).stage === 'pre-committed' })),
  stageRestored: about(({ before, config }, txid) => ({
    if: isPrepared(before, txid),
    state: before.durable.stages.get(txid),
    counts: String(config.termination === 'majority'),
  })),
  preAborted: about(({ after }, txid) => ({ if: doubt(after, txid).stage === 'pre-aborted' })),
  takesOver: about((step, txid) => ({
    if: isPrepared(step.after, txid),
    others: recipients(step, txid, 'StateRequest'),
  })),
  keepsTerminating: about(({ before, from, sent }, txid) => ({
    if: doubt(before, txid).termination !== null && before.self < from && sent.length === 0,
    from,
  })),
  answersMissing: about(({ before, from }, txid) => ({
    if: true,
    missing: names([...doubt(before, txid).termination.waiting].filter((site) => site !== from)),
  })),
  presumesCrashed: about(({ before, input }, txid) => ({
    if: input.kind === 'fired',
    missing: names(doubt(before, txid).termination.waiting),
  })),
  terminatorAdvances: termination(
    (states, stage) =>
      !states.includes('commit') &&
      !states.includes('abort') &&
      (stage === 'pre-aborting' || states.includes('pre-committed')),
  ),
  terminatorCommits: termination(
    (states, stage) => !states.includes('abort') && (states.includes('commit') || stage === 'pre-committing'),
    'commit',
  ),
  terminatorAborts: termination(
    (states, stage) =>
      states.includes('abort') ||
      stage === 'pre-aborting' ||
      !(states.includes('pre-committed') || states.includes('commit')),
    'abort',
  ),
  terminatorBlocked: about(({ after, config }, txid) => ({
    if: config.termination === 'majority' && !after.volatile.deciding.has(txid),
  })),
  reportsState: about((step, txid) => ({
    if: true,
    state: sentTo(step, txid, 'StateReport')[0].message.state,
  })),
  reportNoted: about(({ message, from }) => ({
    if: message.type === 'StateReport',
    from,
    state: message.state,
  })),
  contradicted: about(({ before, message, from }, txid) => ({
    if: hasCommitted(before, txid) === (message.type !== 'DoCommit'),
    from,
    decision: hasCommitted(before, txid) ? 'commit' : 'abort',
  })),
  asksAfterRestart: about((step, txid) => ({
    if:
      sentTo(step, txid, 'StateRequest').every(({ message }) => message.asker === 'recovered') &&
      isQuiet(step),
  })),
  allRecovered: about(({ message }) => ({ if: message.state === 'recovering' })),
}
