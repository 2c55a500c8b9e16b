import { existsSync, readFileSync } from 'node:fs'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import {
  detectionCampaign,
  detectionTable,
  isDetectionTable,
  replayStorm,
  stormCampaign,
  type StormCampaign,
} from '../host/campaigns/storms.ts'
import { writeWhole } from '../ground/node/files.ts'
import { exitCodes } from './exit-code.ts'
import { printJson, type Terminal } from './terminal.ts'

type StormResult = Awaited<ReturnType<typeof stormCampaign>>[number]

interface Common {
  readonly protocols: readonly string[]
  readonly seeds: number
  readonly json?: boolean | undefined
  readonly signal?: AbortSignal | undefined
}

/** What clients ask for in storms, and whether disks are hurt, where somebody wishes it. */
export type StormWish = Pick<StormCampaign, 'workload' | 'disks' | 'generator'>

/** Random storms over the right protocols: none of them may raise an alarm. */
export async function stormsCommand(
  command: Common & StormWish & { readonly from: number },
  terminal: Terminal,
): Promise<number> {
  refuseSeeds(command.seeds)
  const results = await stormCampaign({ ...command, progress: watched('storms', terminal) })
  const findings = results.flatMap((result) => result.findings)
  if (command.json === true) printJson(terminal, results)
  else {
    for (const result of results) terminal.out(summaryOf(result))
    for (const line of findings) terminal.out(`${line}\n`)
  }
  return findings.length === 0 ? exitCodes.ok : exitCodes.illegal
}

const seedsListedMax = 5

function summaryOf({ protocol, storms, succeeded, findings, serviceRequired, unknown }: StormResult): string {
  const undecided = new Set(unknown.map(({ seed }) => seed)).size
  const byCheck = [...new Set(unknown.map(({ check }) => check))].map((name) => {
    const seeds = unknown.filter(({ check }) => check === name).map(({ seed }) => seed)
    const listed = [...seeds.slice(0, seedsListedMax), ...(seeds.length > seedsListedMax ? ['…'] : [])]
    return `  ${name} unknown in ${seeds.length}: seed ${listed.join(', ')}\n`
  })
  return [
    `${protocol}: ${storms} storms, ${succeeded} operations succeeded, ${findings.length} with an alarm\n`,
    `  service required in ${serviceRequired}, an unknown verdict in ${undecided}\n`,
    ...byCheck,
  ].join('')
}

/** One storm again. */
export function stormCommand(
  command: StormWish & { protocol: string; seed: number; mutant?: string; json?: boolean },
  terminal: Terminal,
): number {
  const { protocol, seed, mutant, json } = command
  if (!Number.isSafeInteger(seed) || seed < 0)
    throw new Refusal(phrase`seed: ${seed} is out of range, expected a whole number from 0`)
  const replay = replayStorm(protocol, seed, mutant ?? null, command)
  if (json === true) printJson(terminal, replay)
  else {
    const { nodes, config, workload, operations, fingerprint, faults, findings } = replay
    terminal.out(`${nodes} nodes, config ${JSON.stringify(config)}, workload ${JSON.stringify(workload)}\n`)
    for (const fault of faults) terminal.out(`  ${JSON.stringify(fault)}\n`)
    terminal.out(`operations ${JSON.stringify(operations)}, fingerprint ${fingerprint}\n`)
    for (const { check, text } of replay.unknown) terminal.out(`undecided: ${check}: ${text}\n`)
    terminal.out(findings.length === 0 ? 'no alarm\n' : `${findings.join('\n')}\n`)
  }
  return replay.findings.length === 0 ? exitCodes.ok : exitCodes.illegal
}

/** The table of planted mistakes and the checks that catch them. */
export async function detectionCommand(
  command: Common & { readonly out?: string | undefined },
  terminal: Terminal,
): Promise<number> {
  refuseSeeds(command.seeds)
  const { out, seeds } = command
  if (out !== undefined && existsSync(out) && !isDetectionTable(readFileSync(out, 'utf8')))
    throw new Refusal(phrase`${out}: this file exists and is no detection table, it stays as it is.`)
  const rows = await detectionCampaign({
    ...command,
    seedsMax: seeds,
    progress: watched('mistakes', terminal),
  })
  if (command.json === true) printJson(terminal, rows)
  else if (out === undefined) terminal.out(detectionTable(rows, seeds))
  if (out !== undefined) {
    writeWhole(out, detectionTable(rows, seeds))
    terminal.tell(`detection table: ${out}\n`)
  }
  const isWhole = rows.every(
    ({ catches, falseAlarms }) => falseAlarms === 0 && catches.some(({ seed }) => seed !== null),
  )
  return isWhole ? exitCodes.ok : exitCodes.illegal
}

function refuseSeeds(seeds: number): void {
  if (!Number.isSafeInteger(seeds) || seeds < 1)
    throw new Refusal(phrase`--seeds: ${seeds} is out of range, expected a whole number from 1`)
}

function watched(noun: string, terminal: Terminal): (done: number, of: number) => void {
  return (done, of) => {
    if (terminal.isInteractive)
      terminal.tell(`\r${done} of ${of} portions of ${noun}${done === of ? '\n' : ''}`)
  }
}
