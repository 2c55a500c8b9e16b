import { availableParallelism, loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import '../catalogue.ts'
import { baselineBench } from './baseline-bench.ts'
import { boardBench } from './board-bench.ts'
import { builtInShortRunsBench } from './built-in-short-runs-bench.ts'
import { campaignBench } from './campaign-bench.ts'
import { causesBench } from './causes-bench.ts'
import { codeBench } from './code-bench.ts'
import { codeBoardBench } from './code-board-bench.ts'
import { commandBench } from './command-bench.ts'
import { commitBench } from './commit-bench.ts'
import { compareBench, remediesBench } from './compare-bench.ts'
import { conclusionsBench } from './conclusions-bench.ts'
import { continueBench } from './continue-bench.ts'
import { counterexampleBench } from './counterexample-bench.ts'
import { checkBench } from './check-bench.ts'
import { checkersBench } from './checkers-bench.ts'
import { decisionsBench } from './decisions-bench.ts'
import { detectorsBench } from './detectors-bench.ts'
import { failoverBench } from './failover-bench.ts'
import { figureTable, isMet, type Figure } from './figure.ts'
import { gradingBench } from './grading-bench.ts'
import { incidentGradingBench } from './incident-grading-bench.ts'
import { isolationBench } from './isolation-bench.ts'
import { liveBench } from './live-bench.ts'
import { maelstromBench } from './maelstrom-bench.ts'
import { pageBench } from './page-bench.ts'
import { pageEditionBench } from './page-edition-bench.ts'
import { previewBench } from './preview-bench.ts'
import { falseAlarmsBench, realBugsBench } from './real-bugs-bench.ts'
import { recordingBench } from './recording-bench.ts'
import { releaseBench, releaseTestBench } from './release-bench.ts'
import { reportBench } from './report-bench.ts'
import { sandboxBench } from './sandbox-bench.ts'
import { sandboxPageBench } from './sandbox-page-bench.ts'
import { slowedBench, slowedBusyBench } from './slowed-bench.ts'
import { simulatorBench } from './simulator-bench.ts'
import { startBench } from './start-bench.ts'
import { statementsBench } from './statements-bench.ts'
import { episodesBench } from './episodes-bench.ts'
import { anomaliesBench, systemsBench } from './systems-bench.ts'
import { theoryBench } from './theory-bench.ts'
import { timeBench } from './time-bench.ts'
import { transactionsBench } from './transactions-bench.ts'

type Bench = (emit: (figure: Figure) => void) => void | Promise<void>

const benches: { readonly [name: string]: Bench } = {
  live: liveBench,
  slowed: slowedBench,
  'slowed-busy': slowedBusyBench,
  commit: commitBench,
  failover: failoverBench,
  simulator: simulatorBench,
  recording: recordingBench,
  maelstrom: maelstromBench,
  systems: systemsBench,
  campaign: campaignBench,
  code: codeBench,
  bugs: realBugsBench,
  counterexamples: (emit) => counterexampleBench(emit, 'native'),
  'counterexamples-sandbox': (emit) => counterexampleBench(emit, 'sandbox'),
  'false-alarms': falseAlarmsBench,
  'built-in-bugs': builtInShortRunsBench,
  baseline: baselineBench,
  report: reportBench,
  release: releaseBench,
  'release-test': releaseTestBench,
  decisions: decisionsBench,
  causes: causesBench,
  statements: statementsBench,
  time: timeBench,
  start: startBench,
  command: commandBench,
  page: async (emit) => {
    await pageEditionBench(emit)
    await pageBench(emit)
  },
  board: boardBench,
  'code-board': codeBoardBench,
  preview: previewBench,
  compare: compareBench,
  remedies: remediesBench,
  conclusions: conclusionsBench,
  anomalies: anomaliesBench,
  episodes: episodesBench,
  continue: (emit) => continueBench(emit),
  sandbox: sandboxBench,
  'sandbox-page': sandboxPageBench,
  grading: gradingBench,
  'incident-grading': incidentGradingBench,
  detectors: detectorsBench,
  theory: theoryBench,
  transactions: transactionsBench,
  check: checkBench,
  checkers: checkersBench,
  isolation: isolationBench,
}

/** These take minutes, so they run only when named. */
const slowBenches = [
  'anomalies',
  'episodes',
  'sandbox',
  'sandbox-page',
  'slowed-busy',
  'grading',
  'incident-grading',
]

const { values, positionals } = parseArgs({
  options: { json: { type: 'boolean', default: false }, help: { type: 'boolean', default: false } },
  strict: false,
})
const { json, help, ...others } = values
const unknown = [
  ...positionals.filter((name) => !(name in benches)),
  ...Object.keys(others).map((name) => `--${name}`),
]
const names =
  positionals.length > 0 ? positionals : Object.keys(benches).filter((name) => !slowBenches.includes(name))
if (help === true || unknown.length > 0) {
  if (unknown.length > 0) console.error(`There is no bench ${unknown.join(', ')}.`)
  console.error(`npm run bench -- [${Object.keys(benches).join('] [')}] [--json]`)
  process.exit(unknown.length > 0 ? 1 : 0)
}

const report: { bench: string; figures: (Figure & { met: boolean })[] }[] = []
for (const name of names) {
  const figures: Figure[] = []
  console.error(`measuring ${name} ...`)
  await benches[name]?.((figure) => figures.push(figure))
  report.push({ bench: name, figures: figures.map((figure) => ({ ...figure, met: isMet(figure) })) })
  if (json !== true) console.log(['', ...figureTable(name, figures)].join('\n'))
}
const machine = { node: process.version, cores: availableParallelism(), load: loadavg()[0] ?? 0 }
const output = { machine, benches: report }
if (json === true) console.log(JSON.stringify(output, null, 2))
else
  console.log(`\nNode.js ${machine.node}, ${machine.cores} cores, load ${machine.load.toFixed(1)} at the end`)
