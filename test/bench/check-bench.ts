import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { engineFlags } from '../../build/launcher/engine-flags.mjs'
import { annotatedLog, annotatedOptions } from '../tools/histories/unit/reading/annotated-log.ts'
import { writeEdnFile } from './edn-file.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'

interface Cost {
  readonly cpu: number
  readonly peak: number
}

const rounds = 3
const measures = [
  ['cpu', 'CPU time', 's', 5.5],
  ['peak', 'peak memory', 'MiB', 4],
] as const
const root = fileURLToPath(new URL('../..', import.meta.url))
/** Loaded into every thread of the command. The main thread exits last, and its figures are those of the process. */
const usageReport =
  'data:text/javascript,process.on("exit",()=>process.getBuiltinModule("fs").writeSync(2,"\\n"+JSON.stringify(process.resourceUsage())))'

/**
 * Measures `check` on a million EDN operations, relative to 100,000 operations, and on a client's log, relative to the same log with a mapping.
 */
export function checkBench(report: (figure: Figure) => void): void {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-check-bench-'))
  try {
    const [small, large] = [join(folder, 'small.edn'), join(folder, 'large.edn')]
    writeEdnFile(small, 100_000)
    writeEdnFile(large, 1_000_000)
    const runs = Array.from({ length: rounds }, () => ({
      own: costOf(large),
      tenth: costOf(small),
    }))
    for (const [measure, name, unit, ratioMax] of measures)
      report({
        name: `check, 1,000,000 EDN operations, ${name}`,
        value: quantile(sortAscending(runs.map(({ own, tenth }) => own[measure] / tenth[measure])), 0.5),
        unit: 'of 100,000',
        limit: { is: 'below', value: ratioMax },
        detail: runs
          .map(({ own, tenth }) => `${numberText(own[measure])} : ${numberText(tenth[measure])} ${unit}`)
          .join(', '),
      })
    const log = join(folder, 'annotated.jsonl')
    writeFileSync(log, annotatedLog(50_000))
    const pairs = Array.from(
      { length: rounds },
      () => [costOf(log).cpu, costOf(log, annotatedOptions).cpu] as const,
    )
    report({
      name: 'check, 50,000 operations with six more columns, CPU time',
      value: quantile(sortAscending(pairs.map(([without, mapped]) => without / mapped)), 0.5),
      unit: 'of the time with a mapping',
      limit: { is: 'below', value: 2 },
      detail: pairs.map((pair) => `${pair.map(numberText).join(' : ')} s`).join(', '),
    })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function costOf(file: string, options: readonly string[] = []): Cost {
  const args = [
    ...engineFlags,
    '--import',
    usageReport,
    'src/cli/index.ts',
    'check',
    file,
    '--timeout',
    '600',
    ...options,
  ]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  // A log whose columns are guessed has no verdict, and exits with 3.
  const isGuessed = file.endsWith('.jsonl') && options.length === 0
  if (status !== (isGuessed ? 3 : 0)) throw new Error(`check failed: ${stdout}${stderr}`)
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(
    stderr.split('\n').at(-1)!,
  ) as NodeJS.ResourceUsage
  return { cpu: (userCPUTime + systemCPUTime) / 1e6, peak: maxRSS / 1024 }
}
