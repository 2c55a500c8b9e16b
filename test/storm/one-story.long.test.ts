/**
 * A result tells one story: over random faults on every system, its sentences agree with one span and with the curve.
 * FAULTLINE_ONE_STORY=FIRST:COUNT chooses the seeds.
 */
import { expect, test } from 'vitest'
import { checkExperiment } from '../../src/core/experiment/check-experiment.ts'
import { summarizeRun } from '../../src/core/narrative/run-summary.ts'
import { withoutListedFaults } from '../../src/host/experiments/without-faults.ts'
import { breadth } from '../soak.ts'
import { curveArea } from './statements/curve-area.ts'
import { gapsIn } from './statements/observed-run.ts'
import { randomExperiment } from './statements/random-experiment.ts'
import { randomSandbox } from './statements/random-user.ts'
import { isRounded } from './statements/row-checks.ts'
import { trialOf } from './statements/trial.ts'

const [first = 0, count = breadth(16, 1_000)] = process.env.FAULTLINE_ONE_STORY?.split(':').map(Number) ?? []
const seeds = Array.from({ length: count }, (_, i) => first + i)

const nodes = String.raw`(n\d+(?:(?:, | and )n\d+)*)`
const calledDown = new RegExp(
  String.raw`${nodes}(?:, which)? (?:(?:was|were|is|are) (?:down|paused|stopped)|crashed)`,
  'g',
)

test.each(seeds)('seed %i', async (seed) => {
  // Five has no factor in common with the number of systems, so each has light recordings, and none only sandboxes.
  const drawn = seed % 5 === 4 ? randomSandbox(seed) : randomExperiment(seed)
  const experiment = seed % 5 === 2 ? { ...drawn, recording: 'light' as const } : drawn
  const { run, statements, recording } = await trialOf(experiment)
  const { measures, result } = statements
  const { data, service, why } = result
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
    const named = [...why.text.matchAll(calledDown)].flatMap(([, list]) => list!.match(/n\d+/g)!)
    expect(
      named.filter((node) => !wasDown(node)),
      why.text,
    ).toEqual([])
  }

  const [, number = '0', unit = 'ms'] = /^(?:Yes, no time|No time|(?:Yes, only )?([\d.]+)\s(m?s)) lost/.exec(
    service.text,
  ) ?? ['', 'NaN']
  expect(isRounded(number, unit, 1000 * (measures.lostMs ?? 0)), service.text).toBe(true)

  const [, percent] = /([\d.]+)\s% of the clients/.exec(service.text) ?? []
  if (percent !== undefined)
    expect(Math.abs(Number(percent) - 100 * curveArea(curve, harm!).share), service.text).toBeLessThan(0.101)

  const [, rest] = /The other ([\d.]+)\ss was lost/.exec(service.text) ?? []
  if (rest !== undefined) {
    const whole = { fromUs: 0, untilUs: run.endUs }
    const restUs = gapsIn(whole, measures.outages).reduce((us, gap) => us + curveArea(curve, gap).lostUs, 0)
    expect(isRounded(rest, 's', restUs), `${service.text}: ${restUs}`).toBe(true)
  }

  for (const { fault, text } of why.effects) {
    const stated = /(?:no time|([\d.]+)\s(m?s)) lost here/.exec(text)
    if (stated === null) continue
    const changed = { ...(await withoutListedFaults(experiment, fault)), deadlineMs: measures.deadlineMs }
    const { lostUs } = curveArea(
      checkExperiment(changed, { fingerprinted: false }).measures.curves!.served,
      harm!,
    )
    expect(isRounded(stated[1] ?? '0', stated[2] ?? 'ms', lostUs), `${fault} ${text}: ${lostUs}`).toBe(true)
  }
})
