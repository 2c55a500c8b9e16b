/**
 * The laws of the account of service, over random faults on every system, and over random users of a sandbox.
 * FAULTLINE_SERVICE_LAWS=FIRST:COUNT chooses the seeds.
 */
import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { runMeterOptions } from '../../src/core/experiment/run-checker.ts'
import { createMeter } from '../../src/core/measure/meter.ts'
import { renderCsv } from '../../src/core/report/csv.ts'
import { seriesColumns } from '../../src/core/report/series-columns.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { historyOf } from '../../src/core/trace/history.ts'
import { seedResult } from '../../src/host/campaigns/seed-result.ts'
import { withoutListedFaults } from '../../src/host/experiments/without-faults.ts'
import { summaryOf } from '../../src/host/recording/recorded-run.ts'
import { runResult } from '../../src/host/run-store/run-result.ts'
import { breadth } from '../soak.ts'
import { asChecked } from '../unit/host/traced-run.ts'
import { naiveServiceCurve } from '../unit/measure/naive-service-curve.ts'
import { viewsOf } from '../unit/report/every-view.ts'
import { metricsIn, printedIn, printedUs } from './printed-texts.ts'
import { coveredUs, isAnswered, isSuccess, lengthUs, ObservedRun } from './statements/observed-run.ts'
import { randomExperiment } from './statements/random-experiment.ts'
import { randomSandbox } from './statements/random-user.ts'
import { trialOf } from './statements/trial.ts'

const [first = 0, count = breadth(4, 1_000)] =
  process.env.FAULTLINE_SERVICE_LAWS?.split(':').map(Number) ?? []
const seeds = Array.from({ length: count }, (_, i) => first + i)
/** Every fourth seed is a user with requests of their own, who also turns the traffic off. */
const experimentOf = (seed: number): Experiment =>
  seed % 4 === 3 ? randomSandbox(seed) : randomExperiment(seed)

/** The messages that give the length of one outage. */
const outageKeys = ['steps.outage.begins', 'steps.noSuccess.whole', 'page.outage', 'page.noSuccess']
/** Where the terminal wraps a cell, a count of the next cell could read like its time. */
const withUnit = { time: String.raw`\d+(?:\.\d+)?\sm?s\b` }

type Curve = readonly { readonly fromUs: number; readonly value: number | null }[]

/** The values before that time, from the first on, without the steps that only name other clients. */
function valuesOf(curve: Curve, untilUs = Infinity): [number, number | null][] {
  return curve
    .filter(({ fromUs, value }, i) => fromUs < untilUs && value !== (curve[i - 1]?.value ?? null))
    .map(({ fromUs, value }) => [fromUs, value === null ? null : Number(value.toFixed(9))])
}

function areaOf(curve: Curve, endUs: number): { lostMs: number; askedMs: number } {
  const parts = curve.flatMap(({ fromUs, value }, i) =>
    value === null ? [] : { value, ms: ((curve[i + 1]?.fromUs ?? endUs) - fromUs) / 1000 },
  )
  return {
    lostMs: parts.reduce((sum, { value, ms }) => sum + (1 - value) * ms, 0),
    askedMs: parts.reduce((sum, { ms }) => sum + ms, 0),
  }
}

function traceOf(experiment: Experiment): TraceEvent[] {
  const trace: TraceEvent[] = []
  checkExperiment(experiment, {
    fingerprinted: false,
    charted: false,
    onEvent: (event) => void trace.push(event),
  })
  return trace
}

describe.each(seeds)('the account of seed %i', (seed) => {
  test('has the curve of the naive reference, which never changes where it was settled', () => {
    const experiment = experimentOf(seed)
    const trace = traceOf(experiment)
    const meter = createMeter(runMeterOptions(experiment))
    const endUs = Math.round(1e6 * experiment.durationSeconds)
    const seen: { served: Curve; settledUs: number }[] = []
    for (const [i, event] of trace.entries()) {
      meter.observe(event)
      const nextUs = trace[i + 1]?.timeUs ?? Infinity
      if (event.timeUs >= endUs || Math.floor(nextUs / 330_000) === Math.floor(event.timeUs / 330_000))
        continue
      const { served, settledUs = event.timeUs } = meter.snapshot().curves!
      if (served.length > 0) seen.push({ served, settledUs })
    }
    const { curves, availability, lostMs, deadlineMs, quorum } = meter.snapshot()
    for (const { served, settledUs } of seen)
      expect(valuesOf(served, settledUs)).toEqual(valuesOf(curves!.served, settledUs))

    const account = meter.account()
    if (account === null) return expect([availability, lostMs, curves!.served]).toEqual([null, null, []])
    const { requests } = new ObservedRun(
      experiment,
      [...renderCsv(historyOf(trace))].join(''),
      trace,
      deadlineMs,
    )
    const startUs = account.period.fromUs
    const reference = naiveServiceCurve({
      deadlineUs: 1000 * deadlineMs,
      startUs,
      endUs,
      requests: requests
        .filter(({ fromUs, untilUs }) => fromUs >= startUs || untilUs > startUs)
        .map((request) => {
          const ending = isSuccess(request) ? 'success' : isAnswered(request) ? 'abort' : 'failure'
          return {
            client: request.client,
            fromUs: Math.max(startUs, request.fromUs),
            untilUs: Math.min(endUs, request.untilUs),
            outcome: request.untilUs > endUs ? 'open' : ending,
          }
        }),
      firstUs: new Map(
        requests.toReversed().map(({ client, fromUs }) => [client, Math.max(startUs, fromUs)]),
      ),
      lacking: new Map([...account.lacking].map(([client, spans]) => [client, [...spans]])),
      idle: new Map(
        [...account.idle].map(([client, spans]) => [
          client,
          spans.filter(({ untilUs }) => untilUs > startUs),
        ]),
      ),
    })
    expect(valuesOf(curves!.served)).toEqual(valuesOf(reference))
    const area = areaOf(reference, endUs)
    expect(lostMs).toBeCloseTo(area.lostMs, 2)
    expect(availability).toBeCloseTo(1 - area.lostMs / area.askedMs, 9)
    // The reference is given the times of lack. Where every request needs the one leader, the Quorum track has them too.
    if (
      ['raft', 'multi-paxos'].includes(experiment.protocol) &&
      experiment.mutant === null &&
      !experiment.deeds
    )
      for (const span of quorum!.filter(({ state }) => state !== 'available'))
        for (const spans of account.lacking.values()) expect(coveredUs(span, spans)).toBe(lengthUs(span))
  })

  test('gives every output the same figures, with and without each fault, and in a longer run', async () => {
    const experiment = experimentOf(seed)
    const { recording } = await trialOf(experiment)
    const { measures } = recording
    const { availability, lostMs, outages, series } = measures
    const longestMs = Math.max(0, ...outages.map(lengthUs)) / 1000
    const json = runResult(asChecked(recording), 'en')
    const campaign = seedResult(experiment)
    const figures = { availability, lostMs, longestOutageMs: availability === null ? null : longestMs }
    expect(json).toMatchObject({ ...figures, outages: availability === null ? null : outages })
    expect(campaign.measures).toMatchObject({
      ...figures,
      recoveryMs: json.recoveryMs,
      latencyP99Ms: json.latencyMs?.p99 ?? null,
    })
    expect(campaign.neverRecovered).toBe(json.recovered === false)
    expect(summaryOf(recording, recording.events.length, recording.events)).toMatchObject({
      availability,
      outageUs: Math.round(1000 * longestMs),
    })
    if (availability === null) return

    const { outage, text } = json.result.service
    expect(outage === undefined ? outages : outages.filter(({ fromUs }) => fromUs === outage.fromUs)).toEqual(
      outage ? [outage] : [],
    )
    const views = viewsOf(recording, 'en')
    const lengths = outages.map((span) => printedUs((lengthUs(span) / 1e6).toFixed(1)))
    for (const view of [text, views.terminal, views.markdown, views.html])
      for (const { time } of printedIn(view, outageKeys, withUnit))
        expect(lengths).toContain(printedUs(time!))
    const [percent] = metricsIn(views.markdown, 'availability')
    expect(Math.abs(percent! - 100 * availability)).toBeLessThan(0.101)
    const column = seriesColumns(series).find(({ key }) => key === 'availability')!.values!
    const { served } = measures.curves!
    for (const [i, value] of column.entries()) {
      const [fromUs, untilUs] = [
        i * series.windowUs,
        Math.min((i + 1) * series.windowUs, 1e6 * experiment.durationSeconds),
      ]
      const clamped = served.map((step) => ({
        ...step,
        fromUs: Math.min(untilUs, Math.max(fromUs, step.fromUs)),
      }))
      const area = areaOf(clamped, untilUs)
      expect(value ?? -1).toBeCloseTo(area.askedMs === 0 ? -1 : 1 - area.lostMs / area.askedMs, 6)
    }
    const byReasonMs = json.result.lostTime.reduce((sum, { clientMs }) => sum + clientMs, 0)
    expect(byReasonMs).toBeCloseTo(measures.losses.reduce((sum, { clientUs }) => sum + clientUs, 0) / 1000, 1)

    for (const { fault, outageUs, missed, isPinnedOnly } of measures.serviceBlame?.without ?? []) {
      if (isPinnedOnly) continue
      const other = checkExperiment(await withoutListedFaults(experiment, fault), {
        fingerprinted: false,
      }).measures
      const same = other.outages.filter((span) => coveredUs(json.result.service.harm!, [span]) > 0)
      expect({ fault, outageUs, missed }).toEqual({
        fault,
        outageUs: Math.max(0, ...same.map(lengthUs)),
        missed: other.worst === null ? 0 : other.requests.slow + other.requests.unanswered,
      })
    }

    const endUs = 1e6 * experiment.durationSeconds
    const longer = checkExperiment(
      { ...experiment, durationSeconds: experiment.durationSeconds + 1 },
      { fingerprinted: false },
    ).measures
    const isBack = longer.losses.every(({ untilUs }) => untilUs < endUs - 1000 * measures.deadlineMs)
    if (isBack) expect([longer.lostMs, longer.outages]).toEqual([lostMs, outages])
  })
})
