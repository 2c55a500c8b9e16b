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
import type { Demonstration, DemonstrationEntry, ScriptedMove } from '../../core/lab/board/demonstration.ts'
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
    steps: steps.map((step) => ({ ...step, moves: step.moves.map(asByUser) })),
  }
}

function rulesIn(protocol: string): string[] {
  return listFolder(joinPath(folder, protocol)).map((name) => name.replace(/\.json$/, ''))
}

function readFile(protocol: string, rule: string) {
  return validateWith(demonstrationGuard, JSON.parse(readText(joinPath(folder, protocol, `${rule}.json`))))
}

/** Makes a scripted request look like one from the Send button, which tries only once if the request names its node. */
function asByUser(move: ScriptedMove): ScriptedMove {
  if (!('act' in move) || move.act.kind !== 'ask') return move
  return { act: { ...move.act, byUser: true, ...(move.act.node !== undefined && { once: true }) } }
}
