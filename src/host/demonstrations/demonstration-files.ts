/**
 * Loads the demonstrations from resources/demonstrations, which has a folder for each protocol and a file for each rule. A
 * demonstration is a script that is played on two clusters, one with the rule and one without.
 */
import { joinPath, listFolder, readText } from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import { demonstrationGuard } from '../../contract/guard/demonstration-guard.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { UserError } from '../../contract/user-error.ts'
import { textbookCluster, withoutEnd } from '../../core/experiment/sandbox.ts'
import type { Demonstration, DemonstrationEntry } from '../../core/lab/board/demonstration.ts'
import type { FaultAction } from '../../core/model/fault.ts'
import type { ScriptMove } from '../../core/model/meaning.ts'
import { ruleSwitches } from '../../core/narrative/rule-switches.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { idleRatePerSecond } from '../../core/workload/client-timing.ts'
import { validExperiment } from '../experiments/experiment-text.ts'

const folder = joinPath(resourcesFolder, 'demonstrations')

export function listDemonstrations(): DemonstrationEntry[] {
  return listFolder(folder).flatMap((protocol) =>
    rulesIn(protocol).map((rule) => ({ protocol, rule, when: readFile(protocol, rule).when })),
  )
}

/** Builds both clusters from the protocol's default one, with the file's changes, without traffic and without an end. */
export function readDemonstration(protocol: string, rule: string): Demonstration {
  const unknown = (): UserError => new UserError(textFor('demonstration.unknown', { protocol, rule }))
  if (!listFolder(folder).includes(protocol) || !rulesIn(protocol).includes(rule)) throw unknown()
  const { cluster, steps, ...file } = readFile(protocol, rule)
  const sandbox = textbookCluster(protocol)
  const withRule = withoutEnd(
    validExperiment({
      ...sandbox,
      name: rule,
      deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 0 }],
      ...cluster,
      config: { ...sandbox.config, ...cluster.config },
      workload: { ...sandbox.workload, ratePerSecond: idleRatePerSecond, ...cluster.workload },
    }),
  )
  // The injected bug or the setting that switches the rule off.
  const flip = ruleSwitches(protocolInfoOf(withRule), withRule).find(({ id }) => id === rule)?.flip
  if (!flip) throw unknown()
  const withoutRule = {
    ...withRule,
    mutant: flip.mutant ?? null,
    config: { ...withRule.config, ...flip.config },
  }
  return {
    ...file,
    protocol,
    rule,
    clusters: { withRule, withoutRule },
    steps: withScripts(steps, withRule.faults.length),
  }
}

function rulesIn(protocol: string): string[] {
  return listFolder(joinPath(folder, protocol)).map((name) => name.replace(/\.json$/, ''))
}

function readFile(protocol: string, rule: string) {
  return validateWith(demonstrationGuard, JSON.parse(readText(joinPath(folder, protocol, `${rule}.json`))))
}

/** Converts the moves of a file's steps. The cluster's own `faultCount` faults take the first ids. */
function withScripts(
  steps: ReturnType<typeof readFile>['steps'],
  faultCount: number,
): Demonstration['steps'] {
  const active = new Map<string, FaultAction>()
  const converted = (move: (typeof steps)[number]['moves'][number]): ScriptMove[] => {
    if ('inject' in move) {
      active.set(`f${++faultCount}`, move.inject)
      return [{ ...move.inject, atMs: 0, untilMs: null }]
    }
    if ('act' in move) {
      const { act } = move
      // A request looks like one from the Send button, which tries only once if the request names its node.
      if (act.kind !== 'ask') return [{ ...act, atMs: 0 }]
      return [{ ...act, byUser: true, ...(act.node !== undefined && { once: true }), atMs: 0 }]
    }
    const { fault: kind, target } = move.heal
    const healed = [...active].filter(
      ([, fault]) =>
        fault.kind === kind && (target === undefined || ('target' in fault && fault.target === target)),
    )
    for (const [id] of healed) active.delete(id)
    return healed.map(([fault]) => ({ kind: 'heal', fault, atMs: 0 }))
  }
  return steps.map((step) => ({ ...step, moves: step.moves.flatMap(converted) }))
}
