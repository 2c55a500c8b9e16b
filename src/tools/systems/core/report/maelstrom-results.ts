/** A Maelstrom test's results as EDN, under the keys that scripts read from Maelstrom's `results.edn`. */
import { formatText } from '../../../../core/text/format.ts'
import type { Measures } from '../../../../core/measure/measures.ts'
import { checkInfoOf } from '../../../../core/model/results/check-table.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import type { HistoryOperation } from '../../../../core/trace/history.ts'
import { overallAnswer } from '../../../../core/report/document.ts'
import { ednValue } from '../../../../core/report/edn-value.ts'
import { maelstromFigures } from '../../../../core/report/maelstrom-figures.ts'

/** Keys and leaves are EDN text. */
type Tree = string | number | readonly (readonly [key: string, value: Tree])[]

export function resultsEdn(
  run: { readonly measures: Measures; readonly verdicts: readonly Verdict[] },
  history: readonly HistoryOperation[],
): string {
  const { verdicts } = run
  const { messages, messagesPerOperation, stableLatencyMs: stable } = maelstromFigures(run) ?? {}
  const count = (outcome: string): number => history.filter((item) => item.outcome === outcome).length
  const availability = verdicts.filter(({ check }) => checkInfoOf(check).kind === 'availability')
  const workload = verdicts.filter(({ check }) => checkInfoOf(check).kind !== 'availability')
  const { okFraction } = (availability[0]?.witness.data ?? {}) as { readonly okFraction?: number }
  const traffic = (total: number | undefined, perOperation?: number): Tree => [
    [':msg-count', total ?? 'nil'],
    ...(perOperation === undefined ? [] : [[':msgs-per-op', perOperation] as const]),
  ]
  const latencies: Tree = stable
    ? [
        ['0', stable.min],
        ['0.5', stable.p50],
        ['0.95', stable.p95],
        ['0.99', stable.p99],
        ['1', stable.max],
      ]
    : []
  const tree: Tree = [
    [
      ':stats',
      [
        [':count', history.length],
        [':ok-count', count('ok')],
        [':fail-count', count('fail')],
        [':info-count', count('info')],
      ],
    ],
    [
      ':availability',
      [
        [':valid?', validity(availability)],
        [':ok-fraction', okFraction ?? 'nil'],
      ],
    ],
    [
      ':net',
      [
        [':all', traffic(messages?.all, messagesPerOperation?.all)],
        [':clients', traffic(messages?.clients)],
        [':servers', traffic(messages?.servers, messagesPerOperation?.servers)],
      ],
    ],
    [
      ':workload',
      [[':valid?', validity(workload)], ...(stable ? [[':stable-latencies', latencies] as const] : [])],
    ],
    [':checks', verdicts.map((verdict) => [`:${verdict.check}`, checkTree(verdict)])],
    [':valid?', validity(verdicts)],
  ]
  return `${renderTree(tree, 0)}\n`
}

function checkTree(verdict: Verdict): Tree {
  const text = [verdict.sentence, ...verdict.witness.reasons].map((item) => formatText(item, 'en')).join(' ')
  return [
    [':valid?', validity([verdict])],
    [':text', ednValue(text)],
  ]
}

function validity(verdicts: readonly Verdict[]): string {
  return { ok: 'true', illegal: 'false', unknown: ':unknown' }[overallAnswer(verdicts)]
}

/** One entry a line, aligned as Clojure prints maps. Quantiles stay on one line. */
function renderTree(tree: Tree, column: number): string {
  if (typeof tree !== 'object') return String(tree)
  const entries = tree.map(([key, value]) => `${key} ${renderTree(value, column + key.length + 2)}`)
  const isQuantiles = tree.every(([key]) => !key.startsWith(':'))
  return `{${entries.join(isQuantiles ? ', ' : `,\n${' '.repeat(column + 1)}`)}}`
}
