import { expect, test } from 'vitest'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { submissionReport } from '../../../src/host/labs/grading/submission-report.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { crashStep, labOf, submissionText, text } from '../lab/small-lab.ts'

const graded = readLab('test/inputs/graded/lab.json')

async function report(lab: Lab, work: object, options: object = {}): Promise<string> {
  const chosen = { format: 'md', language: 'en', ...options } as const
  return (await submissionReport(submissionText(lab, work), [lab], chosen)).text
}

test('a prediction’s result and points are withheld until its run, unless the teacher reveals them', async () => {
  const work = { answers: { predict: { first: 'no', last: 'no' } } }
  const withheld = await report(graded, work)
  expect(withheld).toContain('| 1\\. Prediction | ? / 1 |')
  expect(withheld).toContain('- **Predicted** No')
  expect(withheld).not.toContain('Yes')
  const revealed = await report(graded, work, { isRevealed: true })
  expect(revealed).toContain('| 1\\. Prediction | 0 / 1 |')
  expect(revealed).toContain('- **Predicted** ✗ No\n- **Result (step 3)** Yes')
})

test('a run with a fault is drawn with a lane for each node, and a lab’s image is embedded', async () => {
  const image = 'data:image/svg+xml;base64,AAAA'
  const small = labOf(crashStep)
  const step = { ...stepOf(small, 'run', ['experiment']), text: { en: '![Two nodes](a.svg)', 'zh-CN': '' } }
  const lab = { ...small, steps: [step], images: { 'a.svg': image } }
  const { experiment } = step
  const run = { id: 'a', appVersion: '9', protocolVersion: '9', fingerprint: '0', experiment, file: null }
  const html = await report(lab, { runs: { run } }, { format: 'html' })
  expect(html.match(/(?<=class="id end"[^>]*>)\w+/g)).toEqual(['n1', 'n2', 'n3'])
  expect(html).toContain(`<img src="${image}" alt="Two nodes">`)
})

/** The report of a lab whose steps have each been run as they are. */
function reportOfRuns(steps: object[], options: object = {}): Promise<string> {
  const lab = labOf(...steps)
  const runs = lab.steps.map(({ id }) => {
    const { experiment } = stepOf(lab, id, ['experiment'])
    return [id, { id, appVersion: '9', protocolVersion: '9', fingerprint: '0', experiment, file: null }]
  })
  return report(lab, { runs: Object.fromEntries(runs) }, options)
}

test('a step shows its figure beside the baseline’s, with the limit of its ratio, and none of the three answers', async () => {
  const cluster = (nodes: number): object => ({
    protocol: 'primary-backup',
    nodes,
    durationSeconds: 1,
    workload: { clients: 1, ratePerSecond: 2 },
  })
  const steps = [
    {
      ...crashStep,
      id: 'large',
      experiment: cluster(4),
      checks: [{ kind: 'verdict', check: 'any', answer: 'ok' }],
    },
    {
      ...crashStep,
      id: 'small',
      experiment: cluster(3),
      against: 'large',
      checks: [{ kind: 'ratio', measure: 'nodes', max: 0.5 }],
    },
  ]
  const [first, second] = (await reportOfRuns(steps)).split('### 2')
  expect(first).toContain('**Was the data safe?**')
  expect(first).not.toMatch(/\*\*(Were clients served|Why)/)
  expect(second).toContain('| Nodes | Required: at most 2 |')
  expect(second).toContain('| Step 1 · 4 nodes | 4 |\n| This run · 3 nodes | 3 |')
  expect(second).not.toMatch(/\?\*\*|```/)
})

test('the time that every server needs for its work is not blamed, and a primary is not called a leader', async () => {
  const work = { kind: 'slow-node', target: 'all', stepMs: 20, atMs: 0 }
  const served = { ...crashStep, checks: [{ kind: 'measure', measure: 'availabilityPercent', max: 100 }] }
  const slow = {
    ...crashStep.experiment,
    workload: { clients: 2, ratePerSecond: 10 },
    deadlineMs: 10,
    faults: [work],
  }
  expect(await reportOfRuns([{ ...served, experiment: slow }])).not.toMatch(/slowdown/i)
  const faults = [{ kind: 'crash', target: 'leader', atMs: 700 }]
  const crash = { ...crashStep, checks: [{ kind: 'fault', fault: 'crash', target: 'leader' }] }
  const chinese = await reportOfRuns([{ ...crash, experiment: { ...crashStep.experiment, faults } }], {
    language: 'zh-CN',
  })
  expect(chinese).toContain('当时的主节点 n2')
})

test.each([
  [[], false],
  [['drop n1>n3 RequestVote'], true],
])('after the moves %j, a win says that drops are free: %s', async (drops, saysSo) => {
  const win = ['deliver n1>n2 RequestVote']
  const lab = labOf({
    kind: 'puzzle',
    id: 'elect',
    title: text,
    text,
    why: text,
    experiment: { protocol: 'raft', nodes: 3, config: { preVote: false } },
    automatic: ['VoteResponse'],
    opening: ['fire n1 election'],
    goal: [{ kind: 'noted', note: 'role', where: { leads: true }, label: text }],
    solution: win,
  })
  const markdown = await report(lab, { plays: { elect: { moves: [...drops, ...win] } } })
  expect(markdown).toContain('| Points | 4 / 4 |')
  expect(markdown.includes('does not count as a move')).toBe(saysSo)
})
