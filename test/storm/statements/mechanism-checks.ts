/** Tests the sentences with which "Why?" states a mechanism. */
import type { Measures } from '../../../src/core/measure/measures.ts'
import type { Response } from '../../../src/core/model/envelope.ts'
import type { ResultText } from '../../../src/core/narrative/result/result-text.ts'
import { checkText, type Sentence } from './answer-checks.ts'
import { isLeaderNote, isMissed, type Expect, type ObservedRun } from './observed-run.ts'
import { isRounded } from './row-checks.ts'

const leader = '(?:leader|primary|coordinator|controller|publisher)'
const nodeList = String.raw`(n\d+(?:(?:, | and )n\d+)*|\d+ nodes)`
const states =
  '(down or paused|down|paused|stopped|out of (?:their )?reach|unreachable|unresponsive|Byzantine)'
const absence = `${nodeList} w(?:as|ere) ${states}`
const slowed =
  '(?:held up the requests|kept the cluster without a leader|let rival proposers keep interrupting each other)'
const loss = `the ${leader} (n\\d+) (crashed|was paused|was cut off|misbehaved|stepped down|fell silent)`

const takeoversOf = (run: ObservedRun, node: string): number[] =>
  run.notes('role').flatMap((note) => (note.node === node && isLeaderNote(note) ? note.timeUs : []))

/** `sentences` are those of the answer before it names faults, apart from its wait. */
export function checkMechanism(
  run: ObservedRun,
  measures: Measures,
  { data, service, why }: ResultText,
  sentences: readonly string[],
  expect: Expect,
): void {
  const isAboutData = data.state === 'lost' || data.state === 'wrong' || why.rule === 'injected-bug'
  const known = service.state === 'served' ? survival(run) : lostService(run, measures)
  if (!isAboutData)
    for (const text of sentences) checkText(text.replace(/^In period \d+, /, ''), known, 'mechanism', expect)
  for (const [pattern, holds] of damage(run))
    for (const match of `${data.text} ${why.text}`.matchAll(pattern))
      expect(holds(...match.slice(1)), `mechanism: ${match[0].replaceAll(/\d+(\.\d+)?/g, 'N')}`, why.text)
}

/** Each sentence must hold at the time of one of the stored examples or, in a run without reasons, of a disruption. */
function lostService(run: ObservedRun, measures: Measures): Sentence[] {
  const examples = measures.lostTime?.examples ?? []
  const timesUs = [
    ...examples.map(({ atUs }) => atUs),
    ...measures.disruptions.map(({ fromUs, untilUs }) => (fromUs + untilUs) / 2),
  ]
  const at = (pattern: string, holds: (atUs: number, ...parts: string[]) => boolean): Sentence => [
    new RegExp(`^${pattern}`, 'i'),
    (...parts) => timesUs.some((atUs) => holds(atUs, ...parts)),
  ]
  /** A sentence that only names a reason. The laws of lost time test those. */
  const reason = (pattern: string, id: string): Sentence => [
    new RegExp(`^(?:${pattern})`, 'i'),
    () => examples.some((example) => example.reason === id) || (timesUs.length > 0 && examples.length >= 60),
  ]
  const hasFault = (node: string, kind: string, atUs: number): boolean =>
    run.activeFaults(atUs).some(({ faultKind, targets }) => faultKind === kind && targets.includes(node))
  const addresses = [...run.nodes, ...new Set(run.requests.map(({ client }) => client))]
  const hasCut = (atUs: number): boolean =>
    run.activeFaults(atUs).some(({ faultKind }) => /partition|clog|loss/.test(faultKind))
  const isCut = (node: string, atUs: number): boolean =>
    addresses.some((other) => !run.areLinked(node, other, atUs)) ||
    (run.experiment.deeds !== undefined && hasCut(atUs))
  const isPaused = (node: string, atUs: number): boolean =>
    run.isStopped(node, atUs) && hasFault(node, 'pause', atUs)
  const isIn = (state: string, node: string, atUs: number): boolean => {
    if (/^(was )?paused/.test(state)) return isPaused(node, atUs)
    // A node can crash and restart in one instant.
    const crashesNow = run.events('crashed').some((event) => event.node === node && event.timeUs === atUs)
    if (/down$|stopped|paused|crashed/.test(state)) return run.isStopped(node, atUs) || crashesNow
    if (/reach|cut off/.test(state)) return isCut(node, atUs)
    return hasFault(node, 'byzantine', atUs) || (state === 'unresponsive' && run.isStopped(node, atUs))
  }
  const areIn = (list: string, state: string, atUs: number): boolean =>
    list.endsWith('nodes')
      ? run.nodes.filter((node) => isIn(state, node, atUs)).length >= Number.parseInt(list)
      : list.match(/n\d+/g)!.every((node) => isIn(state, node, atUs))
  const groupSizeMax = (atUs: number): number => {
    const running = run.nodes.filter((node) => !run.isStopped(node, atUs))
    return Math.max(
      0,
      ...running.map((node) => running.filter((peer) => run.areLinked(node, peer, atUs)).length),
    )
  }
  const hasFixedMembers =
    [0, run.nodes.length].includes(Number(run.experiment.config['initialVoters'] ?? 0)) &&
    run.faults.every(({ faultKind }) => !/member/.test(faultKind)) &&
    !run.experiment.deeds?.some(({ kind }) => kind === 'addNode')
  const lacksMajority = (atUs: number): boolean =>
    run.experiment.protocol === 'paxos' || !hasFixedMembers || 2 * groupSizeMax(atUs) <= run.nodes.length
  /** The times at which that leader was lost in that way. */
  const lossesUs = (node: string, how: string): number[] =>
    [
      ...run.events('crashed'),
      ...run.events('paused'),
      ...run.events('injected'),
      ...run.events('healed'),
      ...run.notes('role'),
      ...run.events('started'),
      ...run.events('resumed'),
    ]
      .map(({ timeUs }) => timeUs)
      .filter((atUs) => takeoversOf(run, node).some((ledUs) => ledUs <= atUs))
      .filter((atUs) =>
        how === 'stepped down'
          ? run
              .notes('role')
              .some((note) => note.node === node && note.timeUs === atUs && !isLeaderNote(note))
          : isIn(how, node, atUs),
      )
  const epochOf = (node: string, atUs: number): number =>
    Number(run.notes('role').findLast((note) => note.node === node && note.timeUs <= atUs)?.['epoch'] ?? 0)
  return [
    at(
      `${absence}, and a split left the rest no (?:majority|quorum)`,
      (atUs, list, state) => areIn(list, state, atUs) && hasCut(atUs),
    ),
    at(
      `no majority was left while ${absence}`,
      (atUs, list, state) => areIn(list, state, atUs) && lacksMajority(atUs),
    ),
    at(
      `(?:one replica group had no majority while|a key needed \\d+ of its replicas, but|requests needed \\d+ nodes, but|requests waited for a timeout while|requests could not go on while) ${absence}`,
      (atUs, list, state) => areIn(list, state, atUs),
    ),
    at(
      `${absence}, and kept (?:the lock until its lease expired|a lock that never expires)`,
      (atUs, list, state) => areIn(list, state, atUs),
    ),
    at('the network was split, and no side had a majority', (atUs) => hasCut(atUs) && lacksMajority(atUs)),
    at(
      String.raw`the network (?:was split, and no side had (?:the \d+ nodes needed|\d+ replicas of a key)|split one replica group, and no side had its majority)`,
      hasCut,
    ),
    at(
      'the nodes that took requests could not reach enough of the others|some clients were cut off from the nodes that could still serve',
      hasCut,
    ),
    at(`requests needed the [a-z’ ]+ ${nodeList}, which w(?:as|ere) ${states}`, (atUs, list, state) =>
      areIn(list, state, atUs),
    ),
    at(String.raw`some clients kept waiting for (n\d+), which was ${states}`, (atUs, node, state) =>
      isIn(state, node, atUs),
    ),
    at(
      String.raw`clients kept waiting for (n\d+), which could not reach enough other nodes`,
      (atUs, node) => isCut(node, atUs) || run.nodes.some((peer) => run.isStopped(peer, atUs)),
    ),
    at(
      String.raw`${loss}, and (?:a participant|(\d+) participants) stayed in doubt`,
      (atUs, node, how, count = '1') =>
        isIn(how, node, atUs) && new Set(run.notes('blocked').map((note) => note.node)).size >= Number(count),
    ),
    at(
      String.raw`${nodeList} were faulty, but the protocol tolerates only (\d+)`,
      (atUs, list, tolerated) =>
        Number(tolerated) === Math.floor((run.nodes.length - 1) / 3) &&
        (list.match(/n\d+/g) ?? []).every((node) => isIn('unresponsive', node, atUs) || isCut(node, atUs)),
    ),
    [
      new RegExp(String.raw`^${loss}, and (?:led again|(n\d+) took over) ([\d.]+) (m?s) later`, 'i'),
      (old, how, next = old, number, unit) =>
        lossesUs(old, how).some((lostUs) =>
          takeoversOf(run, next).some((ledUs) => isRounded(number, unit, ledUs - lostUs)),
        ),
    ],
    [
      new RegExp(
        `^${loss}, and (only an operator could replace it|no other node took over|requests waited for a successor)`,
        'i',
      ),
      (old, how) => lossesUs(old, how).length > 0,
    ],
    [
      new RegExp(String.raw`^the nodes took [\d.]+ m?s to choose (n\d+) as their ${leader}`, 'i'),
      (node) => takeoversOf(run, node).length > 0,
    ],
    [
      /^(n\d+) (returned with|started) a higher (?:term|ballot), and forced an election/,
      (node, how) =>
        how === 'started'
          ? run.notes('role').some((note) => note.node === node && /candidate/i.test(String(note['role'])))
          : run
              .events('healed')
              .some(
                ({ timeUs }) =>
                  (isCut(node, timeUs - 1) || run.isStopped(node, timeUs - 1)) &&
                  run.nodes.some((other) => epochOf(other, timeUs) < epochOf(node, timeUs)),
              ),
    ],
    at(`(?:the slow (?:disks? of|nodes?)|disk writes on) ${nodeList} ${slowed}`, (atUs) =>
      examples.some((example) => example.atUs === atUs && example.reason === 'slow'),
    ),
    reason(`(?:lost|slow) messages ${slowed}|requests waited for slow disks, nodes or links`, 'slow'),
    reason('requests needed nodes that were out of reach', 'unreachable'),
    reason(
      'requests waited until a timeout noticed the failure|an earlier fault had lost messages, and requests waited for a timeout',
      'timeout',
    ),
    [
      new RegExp(`^requests waited while the nodes chose a ${leader}`, 'i'),
      () => examples.some((example) => /election|timeout/.test(example.reason)),
    ],
    reason(String.raw`the new leader n\d+ could not answer reads before its first write`, 'election'),
    reason(
      'rival proposers kept interrupting each other|requests waited for (?:a lock that was still held|other requests that came first)',
      'contention',
    ),
    reason('requests waited for a node to catch up with the others', 'recovery'),
    reason('requests waited for an operator to act', 'operator'),
    reason('the ordinary round trips and disk writes took longer than the deadline', 'work'),
    reason(
      'the cluster could serve, but clients took long to find the right node|some clients asked only a node that could not serve them|clients waited for requests that an earlier fault had lost|(?:an open circuit breaker held requests|clients held their requests) back, although the cluster could serve',
      'client',
    ),
    [
      /^(?:That request then failed|The nodes turned requests down) with “(.*)”/i,
      (words) => run.requests.some((request) => isMissed(request) && request.reason === words),
    ],
    [
      /^(Livelock: p|P)roposers without backoff kept preempting each other’s ballots/,
      () =>
        ['false', 'none'].includes(String(run.experiment.config['backOff'])) &&
        run.notes('preempted').length >= 10,
    ],
  ]
}

function survival(run: ObservedRun): Sentence[] {
  const samples = run.samplesOf({ fromUs: 0, untilUs: run.endUs })
  /** The most running nodes to which one of them has links, at the worst time. */
  const connectedMin = Math.min(
    ...samples.map((atUs) => {
      const running = run.nodes.filter((node) => !run.isStopped(node, atUs))
      return Math.max(
        0,
        ...running.map((node) => running.filter((peer) => run.areLinked(node, peer, atUs)).length),
      )
    }),
  )
  const isMajority = (count: string, total: string): boolean =>
    Number(total) === run.nodes.length && 2 * Number(count) > run.nodes.length
  // A quorum may be drawn from only some of the nodes, so more can have been connected.
  return [
    [
      /^(\d+) of (\d+) nodes were still a quorum/,
      (count, total) => isMajority(count, total) && Number(count) <= connectedMin,
    ],
    [
      /^(\d+) of (\d+) nodes had no fault, and were still a quorum/,
      (count, total) =>
        isMajority(count, total) &&
        Number(count) ===
          run.nodes.filter((node) => !run.faults.some(({ targets }) => targets.includes(node))).length,
    ],
    [
      /^At least (\d+) nodes? stayed connected, and a request needs only (\d+)/,
      (count, needed) => Number(needed) <= Number(count) && Number(count) <= connectedMin,
    ],
  ]
}

function damage(run: ObservedRun): Sentence[] {
  return [
    [
      /Two primaries: (n\d+) went on accepting writes after (n\d+) had replaced it/g,
      (old, next) =>
        run
          .events('sent')
          .some(
            ({ from, to, timeUs, message }) =>
              from === old &&
              timeUs > takeoversOf(run, next)[0]! &&
              (message as Partial<Response>).reply?.kind === 'done' &&
              run.requests.some(
                (item) =>
                  item.client === to && !item.isRead && item.fromUs < timeUs && timeUs <= item.untilUs,
              ),
          ),
    ],
    [/R \+ W ≤ N \((\d+) \+ (\d+) ≤ (\d+)\)/g, (r, w, n) => Number(r) + Number(w) <= Number(n)],
    [
      /Asynchronous replication/g,
      () =>
        [run.experiment, ...(run.experiment.deeds ?? [])].some(
          (one) => 'config' in one && one.config?.['mode'] === 'asynchronous',
        ),
    ],
    [/Disks ignored fsync/g, () => run.faults.some(({ faultKind }) => faultKind === 'lost-sync')],
    [/Injected bug/g, () => run.experiment.mutant !== null],
    // A setting that the experiment does not name has its default.
    [/\b(\w{2,}) = ([\w-]+)/g, (name, value) => String(run.experiment.config[name] ?? value) === value],
  ]
}
