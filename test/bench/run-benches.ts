import { availableParallelism, loadavg } from 'node:os'
import { figureTable, isMet, type Figure } from './figure.ts'

export type Bench = (report: (figure: Figure) => void) => void | Promise<void>

/** Runs the benchmarks in turn and prints their figures. Returns the exit code, which is 1 if a figure misses its limit. */
export async function runBenches(
  benches: readonly (readonly [name: string, bench: Bench])[],
  format: 'table' | 'json',
  output: Pick<Console, 'log' | 'error'> = console,
): Promise<number> {
  const results: { bench: string; figures: (Figure & { met: boolean })[] }[] = []
  for (const [name, bench] of benches) {
    const figures: (Figure & { met: boolean })[] = []
    output.error(`measuring ${name} ...`)
    await bench((figure) => figures.push({ ...figure, met: isMet(figure) }))
    results.push({ bench: name, figures })
    if (format === 'table') output.log(['', ...figureTable(name, figures)].join('\n'))
  }
  const machine = { node: process.version, cores: availableParallelism(), load: loadavg()[0] ?? 0 }
  output.log(
    format === 'json'
      ? JSON.stringify({ machine, benches: results }, null, 2)
      : `\nNode.js ${machine.node}, ${machine.cores} cores, load ${machine.load.toFixed(1)} at the end`,
  )
  const missed = results.flatMap(({ bench, figures }) =>
    figures.flatMap(({ name, met }) => (met ? [] : `${bench}: ${name}`)),
  )
  for (const name of missed) output.error(`Limit missed by ${name}`)
  return missed.length > 0 ? 1 : 0
}
