import { describe, expect, test } from 'vitest'
import { renderReport } from '../../../src/core/report/report.ts'
import { overallAnswer } from '../../../src/core/report/document.ts'
import { sampleDocument } from './sample-document.ts'
import { toRecordedHistory } from '../../../src/core/history/recorded-operation.ts'
import { parseHistory } from '../../tools/histories/unit/reading/read.ts'

const document = sampleDocument()

describe('the HTML report', () => {
  const html = renderReport(document, 'html', 'en')

  test('is self-contained, without scripts, links or external images', () => {
    // `url(#…)` is allowed, because hatch patterns are defined in the same file.
    expect(html).not.toMatch(/<script|<link|<img|@import|url\((?!#)|https?:/i)
    expect(html).toContain("default-src 'none'")
  })

  test('escapes user text', () => {
    expect(html).toContain('A &lt;script&gt;alert(1)&lt;/script&gt; | run')
    expect(html.match(/<\/style>/g)).toHaveLength(1)
  })

  test('has the four metrics, and breaks the latency line during an outage', () => {
    const metrics = html.split('data-metric="').slice(1)
    expect(metrics.map((part) => part.split('"')[0])).toEqual([
      'availability',
      'consistency',
      'latency',
      'throughput',
    ])
    expect(metrics[0]).toContain('<dd data-figure="availability">80.0 %</dd>')
    const p50 = /data-row="percentiles".*?class="rule".*?class="line" d="([^"]*)"/.exec(html)![1]!
    expect(p50.match(/M/g)).toHaveLength(2)
  })

  test('names a fault alike in both charts and in the table', () => {
    expect(html.match(/>Crash of n2<\/text>/g)).toHaveLength(2)
    expect(html).toContain('<td>A</td><td>Crash of n2</td>')
  })

  test("shows the counterexample's operations and the command to reproduce the run", () => {
    expect(html).toContain('>write x 0</text>')
    expect(html).toContain('>read x → null</text>')
    expect(html).toContain('run experiment.json --driver live --seed 7')
    expect(html).toContain('&quot;protocol&quot;: &quot;raft&quot;')
  })

  test('is written in Chinese too', () => {
    const chinese = renderReport(document, 'html', 'zh-CN')
    expect(chinese).toContain('lang="zh-CN"')
    expect(chinese).toContain('n2 崩溃')
    expect(chinese).not.toMatch(/report\.[a-z]+/)
    expect(chinese).toMatch(/心跳间隔: \d+\s毫秒/)
    expect(chinese).not.toMatch(/\d\sms\b/)
  })
})

test('no report contains an untranslated message key', () => {
  for (const format of ['html', 'md'] as const) {
    for (const language of ['en', 'zh-CN'] as const) {
      expect(renderReport(document, format, language)).not.toMatch(/\breport\.[a-zA-Z.]+/)
    }
  }
})

test('HTML, Markdown and EDN reports warn of CPU starvation, and JSON gives the wait', () => {
  const busy = { ...document, measures: { ...document.measures, processorWaitMs: 812 } }
  for (const format of ['html', 'md', 'edn'] as const) {
    expect(renderReport(busy, format, 'en')).toContain('Nodes waited up to 0.82 s for a CPU')
    expect(renderReport(document, format, 'en')).not.toContain('for a CPU')
  }
  expect(JSON.parse(renderReport(busy, 'json', 'en'))).toMatchObject({
    labels: [{ kind: 'busy' }],
    measures: { processorWaitMs: 812 },
  })
})

test('the report of a run that was stopped early says when', () => {
  const stopped = {
    ...document,
    plannedSeconds: 10,
    experiment: { ...document.experiment, durationSeconds: 2 },
  }
  expect(renderReport(stopped, 'md', 'en')).toContain('Stopped at 2 of 10 s')
})

test('a fault that the run never reached is listed with its planned time', () => {
  const faults = [{ kind: 'pause', target: 'n3', atMs: 2_500, untilMs: null } as const]
  const markdown = renderReport({ ...document, experiment: { ...document.experiment, faults } }, 'md', 'en')
  expect(markdown).toMatch(/^\| +\| Pause of n3 \| 2\.50* \| – \|/m)
})

test('the Markdown report escapes names', () => {
  const markdown = renderReport(document, 'md', 'en')
  expect(markdown.split('\n')[0]).toBe('# A \\<script\\>alert(1)\\</script\\> \\| run')
  expect(markdown).toContain('| \\#0 | c1 | write x 0 |')
})

test('the CSV history quotes as RFC 4180 says and has a line for each operation', () => {
  const csv = renderReport(document, 'csv', 'en')
  expect(csv.split('\r\n')[0]).toBe(
    'index,client,process,f,arguments,call_us,return_us,outcome,result,reason',
  )
  expect(csv).toContain(
    '2,c1,0,cas,"{""key"":""x"",""from"":0,""to"":""a,\\""b\\""\\n""}",2000,2500,ok,false,',
  )
  expect(csv.trimEnd().split('\r\n')).toHaveLength(6)
})

test("the series CSV has the charts' values, with empty cells for gaps", () => {
  expect(renderReport(document, 'series', 'en').split('\r\n').slice(0, 4)).toEqual([
    'from_s,answers_per_second,p50_ms,p99_ms,availability,p95_ms,stale_reads,stale_read_age_ms,lost_writes,divergent_keys,in_doubt',
    '0,0,,,,,,,,,',
    '0.1,10,1.5,1.5,1,1.5,,,,,',
    '0.2,20,20,20,0.5,20,,,,,',
  ])
})

test("the EDN history has Jepsen's format: ordered invocations and completions, with times in nanoseconds", () => {
  expect(renderReport(document, 'edn', 'en').split('\n')).toEqual([
    '{:index 0, :type :invoke, :process 0, :f :write, :value 0, :time 0}',
    '{:index 1, :type :ok, :process 0, :f :write, :value 0, :time 500000}',
    '{:index 2, :type :invoke, :process 1, :f :read, :value nil, :time 1000000}',
    '{:index 3, :type :ok, :process 1, :f :read, :value nil, :time 1500000}',
    '{:index 4, :type :invoke, :process 0, :f :cas, :value [0 "a,\\"b\\"\\n"], :time 2000000}',
    '{:index 5, :type :fail, :process 0, :f :cas, :value [0 "a,\\"b\\"\\n"], :time 2500000}',
    '{:index 6, :type :invoke, :process 0, :f :write, :value 3, :time 3000000}',
    '{:index 7, :type :info, :process 0, :f :write, :value 3, :time 3000000, :error "no answer in time"}',
    '{:index 8, :type :invoke, :process 0, :f :write, :value "</style><script>", :time 4000000}',
    '{:index 9, :type :fail, :process 0, :f :write, :value "</style><script>", :time 4500000, :error "no leader"}',
    '',
  ])
})

test('the EDN of a multi-key history includes keys and round-trips', () => {
  const history = document.history
    .filter(({ outcome }) => outcome !== 'info')
    .map((entry, i) =>
      i === 0 ? { ...entry, operation: { f: 'write' as const, key: 'y', value: { to: [1, 'two'] } } } : entry,
    )
  const { operations } = parseHistory(renderReport({ ...document, history }, 'edn', 'en')).history
  const expected = toRecordedHistory(history).operations.map(({ f, key, input, call, outcome, output }) =>
    // Jepsen records a cas mismatch as a failure.
    ({ f, key, input, call, outcome: f === 'cas' && output === false ? 'fail' : outcome }),
  )
  expect(operations.map(({ f, key, input, call, outcome }) => ({ f, key, input, call, outcome }))).toEqual(
    expected,
  )
})

test('the JSON report contains the whole document with formatted messages', () => {
  const { summaryEvents: _events, proof: _proof, moveRows: _rows, ...expectedFields } = document
  const report = JSON.parse(renderReport(document, 'json', 'zh-CN'))
  expect(report).toMatchObject({ format: 1, labels: [], ...JSON.parse(JSON.stringify(expectedFields)) })
  expect(report.verdicts[1]).toMatchObject({
    text: 'test.fine',
    promise: '每个任期至多一个领导者。',
  })
})

test('the overall answer is the worst verdict, and unknown when there is none', () => {
  const verdict = (answer: 'ok' | 'illegal' | 'unknown') => ({ ...document.verdicts[0]!, answer })
  expect(overallAnswer([])).toBe('unknown')
  expect(overallAnswer([verdict('ok'), verdict('ok')])).toBe('ok')
  expect(overallAnswer([verdict('ok'), verdict('unknown')])).toBe('unknown')
  expect(overallAnswer([verdict('unknown'), verdict('illegal')])).toBe('illegal')
})

test.each(['html', 'md'] as const)(
  'the %s report shows the control characters of a name as escapes',
  (format) => {
    const experiment = {
      ...document.experiment,
      name: 'plain \u001B[31mred',
      notes: 'bell \u0007\nnext \u009B',
    }
    const report = renderReport({ ...document, experiment }, format, 'en')
    expect(report).not.toMatch(/(?![\n\t])\p{Cc}/u)
    expect(report).toContain('u001b')
  },
)
