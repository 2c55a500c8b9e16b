import { describe, expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { experimentDefaults } from '../../../src/core/experiment/experiment.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import { cardOf, cards } from '../../../src/core/protocol/cards.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { headlineOf } from '../../../src/core/words/headline.ts'
import { narrate } from '../../../src/core/words/narration.ts'
import { brokenPromises, noticedOf } from '../../../src/core/words/story-proof.ts'
import { sayHeadline, sayWhole, storyOf, type Story, type ToldRun } from '../../../src/core/words/story.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { runExperiment } from '../../../src/host/bench/run-experiment.ts'
import { readPresets } from '../../../src/host/shipped/presets.ts'

const presets = readPresets(() => undefined)

/** All that a screen knows of a run that was simulated and judged. */
async function ran(experiment: Experiment): Promise<ToldRun> {
  const { events, measures, verdicts } = await runExperiment({ ...experiment, driver: 'simulated' })
  const card = cardOf(experiment.protocol)
  const history = historyOf(events)
  return {
    card,
    nodes: nodeIds(experiment.nodes),
    story: events.filter((event) => narrate(event, (note, node) => card.explain(note, node)).length > 0),
    endUs: events.at(-1)!.timeUs,
    measures,
    verdicts,
    proof: (noticedOf(brokenPromises(card, verdicts))?.witness.operations ?? []).map(
      (index) => history[index]!,
    ),
  }
}

const preset = (id: string): Promise<ToldRun> => ran(presets.find((one) => one.id === id)!.experiment)
const headline = (story: Story): string => sayHeadline(story.headline, 'en')
const moments = ({ moments: told }: Story): string[] =>
  told.map(({ sentence, tag }) => `${tag === null ? '' : `${tag}: `}${sayWhole(sentence, 'en')}`)

describe('A run is told', () => {
  test('from the moment at which all its nodes are up', () => {
    const nodes = nodeIds(3)
    const story = nodes.map(
      (node, i) => ({ kind: 'started', node, incarnation: 1, seq: i + 1, timeUs: 900 * i }) as const,
    )
    const run = { card: cardOf('raft'), nodes, story, endUs: 1e6, measures: null, verdicts: null, proof: [] }
    expect(storyOf(run).moments[0]).toMatchObject({ atUs: 1800, sentence: { key: 'told.began' } })
  })

  test('when the leader dies: who took over, and how long nobody was served', async () => {
    const story = storyOf(await preset('leader-dies'))
    expect(headline(story)).toMatch(/^n\d died, n\d took over, and nothing was lost\.$/)
    expect(sayWhole(story.lines[1]!, 'en')).toMatch(/^For 0\.\d+ s nobody was served, because nobody led\.$/)
    expect(moments(story).map((text) => text.replaceAll(/n\d/g, 'n'))).toEqual([
      'n, the leader, crashes.',
      'n hears no leader and asks whether it could win an election.',
      'n won the election and leads term 2.',
      'The first client that waited has its answer.',
      'n starts again with what its disk holds.',
    ])
  })

  test('when a write is lost: where a rule first broke, and what a client read', async () => {
    const run = await preset('lost-write')
    const story = storyOf(run)
    expect(headline(story)).toBe('A write that was acknowledged is gone.')
    const told = moments(story)
    expect(told[0]).toMatch(/^first: n\d tells n\d that it has stored something\. Its disk has not\.$/)
    expect(told).toContain('All nodes crash. What was only in memory is gone.')
    expect(told.at(-1)).toMatch(/^seen: c\d reads k\d+ and gets nothing\.$/)
    // Until the evidence has come the same is said, and the moments are those of the cluster.
    const early = storyOf({ ...run, proof: [] })
    expect(early.moments.some(({ tag }) => tag === 'seen')).toBe(false)
    expect(headline(early)).toBe(headline(story))
  })

  test('when nobody can take over: everybody waits', async () => {
    const story = storyOf(await preset('two-phase-commit-coordinator-dies'))
    expect(headline(story)).toBe('n1 died, everybody waited until it was back, and nothing was lost.')
    expect(story.outage?.reason).toBe('inDoubt')
  })

  test('when only what was never promised is violated: that is said too', async () => {
    const { lines } = storyOf(await preset('dynamo-weak-quorums'))
    expect(sayWhole(lines.at(-1)!, 'en')).toBe('Dynamo does not promise that with these settings.')
  })
})

const short = (protocol: string, change: Partial<Experiment> = {}): Experiment => {
  const card = cardOf(protocol)
  return {
    ...experimentDefaults,
    name: 'told',
    protocol,
    nodes: card.nodeCount.default,
    workload: { ...workloadDefaults, kind: card.workloads[0]!, ratePerSecond: 20 },
    durationSeconds: 3,
    ...change,
  }
}

/** Every word is there, every hole filled, every moment within the run and in order. */
function expectTold(run: ToldRun): Story {
  const story = storyOf(run)
  for (const language of ['en', 'zh-CN'] as const) {
    const said = [
      sayHeadline(story.headline, language),
      ...[...story.lines, ...story.moments.map(({ sentence }) => sentence)].map((one) =>
        sayWhole(one, language),
      ),
    ]
    expect(said.filter((text) => /\{\w+[}:]|story\.|^\W?$/.test(text))).toEqual([])
  }
  const times = story.moments.map(({ atUs }) => atUs)
  expect(times).toEqual([...new Set(times)].sort((a, b) => a - b))
  expect(times.length).toBeGreaterThan(0)
  expect(times.length).toBeLessThanOrEqual(5)
  expect(times.at(-1)).toBeLessThanOrEqual(run.endUs)
  return story
}

describe.each(cards.map(({ id }) => id))('%s is told', (id) => {
  test('with a crash, without any fault, and when it broke off before anybody judged it', async () => {
    const crash = { kind: 'crash', target: 'random', atMs: 1000, untilMs: 2000 } as const
    const run = await ran(short(id, { faults: [crash] }))
    expect(headline(expectTold(run))).toMatch(/ died, /)
    const half = run.story.filter(({ timeUs }) => timeUs < 1_500_000)
    expectTold({ ...run, story: half, endUs: 1_500_000, verdicts: null, measures: null })
    expect(headline(expectTold(await ran(short(id))))).toMatch(/^Nothing was broken, and /)
  })
})

test('A run in which nobody was ever answered says so', async () => {
  const down = { kind: 'crash', target: 'all', atMs: 0, untilMs: null } as const
  const run = await ran(short('raft', { faults: [down], durationSeconds: 1 }))
  const operations = { ok: 0, fail: 0, info: 12 }
  const story = expectTold({ ...run, measures: { ...run.measures!, operations } })
  expect(headline(story)).toMatch(/ died, and nobody was answered\.$/)
  expect(sayWhole(story.lines[0]!, 'en')).toBe('None of 12 operations succeeded.')
})

test.each(['leader-dies', 'lost-write', 'minority-cut-off', 'two-phase-commit-coordinator-dies'])(
  'The list of runs says the same of %s as its story, without its trace',
  async (id) => {
    const run = await preset(id)
    const { measures, proof: _, story: __, ...known } = run
    expect(sayHeadline(headlineOf({ ...known, measures: measures! }), 'en')).toBe(
      headline(storyOf({ ...run, proof: [] })),
    )
  },
)
