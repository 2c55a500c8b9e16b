/**
 * Fuzzes the history readers for a given time each:
 * `node test/tools/histories/unit/reading/fuzz-run.ts [edn] [log] [json] [csv] [--seconds 600] [--seed 1]`.
 * A failure prints its seed and the smallest input. A batch that takes longer than `hangMs` is a failure too.
 */
import { parseArgs } from 'node:util'
import { runInNewContext } from 'node:vm'
import * as fc from 'fast-check'
import { fuzzProperty, parsers, type Parser } from './fuzz-property.ts'

const batchSize = 500
/** The timeout for a whole batch, which normally takes a fraction of a second. */
const hangMs = 60_000

const { values, positionals } = parseArgs({
  options: { seconds: { type: 'string', default: '600' }, seed: { type: 'string', default: '1' } },
  allowPositionals: true,
})
const unknown = positionals.find((name) => !parsers.includes(name as Parser))
if (unknown !== undefined) throw new Error(`There is no parser ${unknown}, expected ${parsers.join(', ')}.`)

for (const parser of positionals.length > 0 ? (positionals as Parser[]) : parsers) {
  const endMs = performance.now() + Number(values.seconds) * 1000
  const first = Number(values.seed)
  let seed = first
  for (; performance.now() < endMs; seed++) {
    const run = (): Promise<void> => fc.assert(fuzzProperty(parser), { seed, numRuns: batchSize })
    try {
      // Only a script's timeout can interrupt synchronous code.
      await runInNewContext('run()', { run }, { timeout: hangMs })
    } catch (error) {
      console.error(`${parser} failed with --seed ${seed}`)
      throw error
    }
  }
  console.log(
    `${parser}: ${(seed - first) * batchSize} inputs (seeds ${first} to ${seed - 1}), no hang and no crash`,
  )
}
