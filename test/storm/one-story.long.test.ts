/**
 * A result tells one story: over random faults on every system, its sentences agree with one span and with the curve.
 * FAULTLINE_ONE_STORY=FIRST:COUNT chooses the seeds.
 */
import { expect, test } from 'vitest'
import { checkExperiment } from '../../src/core/experiment/check-experiment.ts'
import { summarizeRun } from '../../src/core/narrative/run-summary.ts'
import { textFor, type CatalogueText } from '../../src/core/text/catalogue-text.ts'
import { withoutListedFaults } from '../../src/host/experiments/without-faults.ts'
import { breadth } from '../soak.ts'
import { answerNotation, notationOf } from './notation.ts'
import { curveArea } from './statements/curve-area.ts'
import { randomExperiment } from './statements/random-experiment.ts'
import { randomSandbox } from './statements/random-user.ts'
import { isTime, namesIn, sentencesOf, textsIn } from './statements/sentences.ts'
import { trialOf } from './statements/trial.ts'

const [first = 0, count = breadth(16, 1_000)] = process.env.FAULTLINE_ONE_STORY?.split(':').map(Number) ?? []
const seeds = Array.from({ length: count }, (_, i) => first + i)

/** The nodes that a text calls down or paused. */
function calledDown({ key, values: { nodes, node, state, was } }: CatalogueText): string[] {
  const condition = /^why\.chain\.obstacle\.(.*)/.exec(key)?.[1] ?? state ?? was
  const isDown = ['down', 'paused', 'stopped'].some((name) => name === condition)
  return isDown ? namesIn(nodes ?? node) : []
}

const noTime = textFor('story.milliseconds', { value: '0' })

/** The time that the first sentence about service gives as lost. */
function statedLoss({ key, values }: CatalogueText): CatalogueText['values'][string] {
  expect(['service.served', 'service.lost']).toContain(key)
  const hasTime = key === 'service.served' ? values['loss'] === 'some' : values['end'] !== 'none'
  return hasTime ? values['time']! : noTime
}

test.each(seeds)('seed %i', async (seed) => {
  // Five has no factor in common with the number of systems, so each has light recordings, and none only sandboxes.
  const drawn = seed % 5 === 4 ? randomSandbox(seed) : randomExperiment(seed)
  const experiment = seed % 5 === 2 ? { ...drawn, recording: 'light' as const } : drawn
  const { run, statements, recording } = await trialOf(experiment)
  const { measures, answers } = statements
  const { data, service, why } = answers
  const curve = measures.curves!.served
  const { figures } = summarizeRun({
    ...recording,
    narratedEvents: recording.events,
    endUs: run.endUs,
    history: () => [],
  })

  const during = figures.find(({ name }) => name === 'partitionAvailability')
  if (during !== undefined) {
    const { fromUs, untilUs } = run.faults.findLast(({ faultKind }) => faultKind === 'partition')!
    expect(during.value).toBeCloseTo(
      curveArea(curve, { fromUs, untilUs: Math.min(untilUs, run.endUs) }).share,
      6,
    )
  }
  if (service.state === 'unknown') return
  const harm = service.harm ?? service.outage ?? service.period

  if (harm !== null && data.state !== 'lost' && data.state !== 'wrong') {
    const stopsUs = [...run.events('crashed'), ...run.events('paused')]
    const wasDown = (node: string): boolean =>
      run.isStopped(node, harm.fromUs) ||
      stopsUs.some((stop) => stop.node === node && harm.fromUs <= stop.timeUs && stop.timeUs <= harm.untilUs)
    const named = sentencesOf(why).flatMap(textsIn).flatMap(calledDown)
    expect(
      named.filter((node) => !wasDown(node)),
      answerNotation(why),
    ).toEqual([])
  }

  // If only requests with the traffic off suffered, the answer counts those and states no time.
  if (service.lead.key !== 'service.byHand')
    expect(isTime(statedLoss(service.lead), 1000 * (measures.lostMs ?? 0)), answerNotation(service)).toBe(
      true,
    )

  for (const { fault, text } of why.effects) {
    if (!text.key.startsWith('why.effect.time')) continue
    const stated = text.key === 'why.effect.time.none' ? noTime : text.values['time']!
    const changed = { ...(await withoutListedFaults(experiment, fault)), deadlineMs: measures.deadlineMs }
    const { lostUs } = curveArea(
      checkExperiment(changed, { fingerprinted: false }).measures.curves!.served,
      harm!,
    )
    expect(isTime(stated, lostUs), `${fault} ${notationOf(text)}: ${lostUs}`).toBe(true)
  }
})
