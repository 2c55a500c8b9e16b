/** Tests the facts in the sentences with which "Why?" states a mechanism. */
import type { Measures } from '../../../src/core/measure/measures.ts'
import type { Response } from '../../../src/core/model/envelope.ts'
import type { ResultText } from '../../../src/core/narrative/result/result-text.ts'
import { isLeaderNote, type Expect, type ObservedRun } from './observed-run.ts'
import { isRounded } from './row-checks.ts'

const nodeList = '(n\\d+(?:(?:, | and )n\\d+)*)'

/** The evidence of the disruptions is tested against the trace by itself, so a sentence may rest on it. */
export function checkMechanism(
  run: ObservedRun,
  { disruptions }: Measures,
  { data, why }: ResultText,
  expect: Expect,
): void {
  const nodesOf = (list: string): string => list.match(/n\d+/g)!.join()
  const takeoversOf = (node: string): number[] =>
    run.notes('role').flatMap((note) => (note.node === node && isLeaderNote(note) ? note.timeUs : []))
  const lackedQuorum = (size: string, needed: string): boolean =>
    disruptions.some(
      ({ cause, evidence: { groups, largestGroup, ...evidence } }) =>
        cause === 'no-quorum' &&
        evidence.needed === Number(needed) &&
        Number(size) === (largestGroup?.max ?? groups![0] ?? 0),
    )
  const sentences: readonly (readonly [RegExp, (...parts: string[]) => boolean])[] = [
    [/the largest group had (?:\d+–)?(\d+) nodes? and needs (\d+)/g, lackedQuorum],
    [
      /it needs (\d+) nodes?,? and (?:only |had )?(?:\d+–)?(\d+|none)/g,
      (needed, size) => lackedQuorum(size.replace('none', '0'), needed),
    ],
    [
      new RegExp(
        `(?:needed (?:the [a-z ]+ )?|asks? only )${nodeList}, which w\\w+ (?:not running|paused)`,
        'g',
      ),
      (list) =>
        disruptions.some(
          ({ evidence, fromUs, untilUs }) =>
            evidence.nodes.join() === nodesOf(list) &&
            evidence.nodes.every((node) => run.isStopped(node, (fromUs + untilUs) / 2)),
        ),
    ],
    [
      new RegExp(`could reach only ${nodeList}(?:, fewer nodes than a quorum of (\\d+))?`, 'g'),
      (list, quorum = 'Infinity') =>
        disruptions.some(({ evidence }) => evidence.isCutOff && evidence.nodes.join() === nodesOf(list)) &&
        nodesOf(list).split(',').length < Number(quorum),
    ],
    [
      /(?:could not reach|and not) the leader (n\d+)/g,
      (leader) =>
        disruptions.some(
          ({ evidence, fromUs, untilUs, subjects }) =>
            evidence.leader === leader &&
            takeoversOf(leader).some((atUs) => atUs <= fromUs) &&
            subjects.every((client) => !run.areLinked(client, leader, (fromUs + untilUs) / 2)),
        ),
    ],
    [
      /leader (n\d+) had stopped, and it took ([\d.]+) (m?s) until (n\d+) took over/g,
      (old, number, unit, next) =>
        [...run.events('crashed'), ...run.events('paused')].some(
          ({ node, timeUs }) =>
            node === old && takeoversOf(next).some((atUs) => isRounded(number, unit, atUs - timeUs)),
        ),
    ],
    [
      /Two primaries: (n\d+) went on accepting writes after (n\d+) had replaced it/g,
      (old, next) =>
        run
          .events('sent')
          .some(
            ({ from, to, timeUs, message }) =>
              from === old &&
              timeUs > takeoversOf(next)[0]! &&
              (message as Partial<Response>).reply?.kind === 'done' &&
              run.requests.some(
                (item) =>
                  item.client === to && !item.isRead && item.fromUs < timeUs && timeUs <= item.untilUs,
              ),
          ),
    ],
    [/R \+ W ≤ N \((\d+) \+ (\d+) ≤ (\d+)\)/g, (r, w, n) => Number(r) + Number(w) <= Number(n)],
    [/Asynchronous replication/g, () => run.experiment.config['mode'] === 'asynchronous'],
    [/Disks ignored fsync/g, () => run.faults.some(({ faultKind }) => faultKind === 'lost-sync')],
    [
      /open circuit breakers refused (\d+) requests? after the fault had ended/g,
      (count) =>
        Number(count) <=
        run.requests.filter(
          ({ reason, untilUs }) =>
            reason === 'circuit breaker is open' && run.faults.some((fault) => fault.untilUs <= untilUs),
        ).length,
    ],
    [/Injected bug/g, () => run.experiment.mutant !== null],
    [/only after its timeout of (\d+) ms/g, (ms) => run.experiment.workload.policy.timeoutMs === Number(ms)],
    // A setting that the experiment does not name has its default.
    [/\b(\w{2,}) = ([\w-]+)/g, (name, value) => String(run.experiment.config[name] ?? value) === value],
  ]
  for (const [pattern, holds] of sentences)
    for (const match of `${data.text} ${why.text}`.matchAll(pattern))
      expect(holds(...match.slice(1)), `mechanism: ${match[0].replaceAll(/\d+(\.\d+)?/g, 'N')}`, why.text)
}
