import { canonicalJson } from '../../src/core/base/canonical-json.ts'
import type { Json } from '../../src/core/base/json.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import type { FaultAction } from '../../src/core/model/fault.ts'
import type { InterventionAction } from '../../src/core/model/intervention.ts'
import { isClient } from '../../src/core/model/identity.ts'
import type { Message } from '../../src/core/model/message.ts'
import { operationText } from '../../src/core/model/display/operation-text.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { narrate } from '../../src/core/narrative/narration.ts'
import { formatText } from '../../src/core/text/format.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'

/** One action of a transcript, and the time to simulate after it. */
export interface TranscriptStep {
  readonly title: string
  readonly interventions?: readonly InterventionAction[]
  /** Delivers all held messages now. */
  readonly releasesHeld?: true
  readonly fault?: FaultAction
  readonly forMs: number
}

/**
 * Returns a readable transcript of a small cluster in which only message latency is random. Clients send only the
 * operations that the steps specify.
 */
export function transcript(protocol: string, change: object, steps: readonly TranscriptStep[]): string {
  const experiment = validExperiment({
    name: protocol,
    protocol,
    driver: 'simulated',
    durationSeconds: 600,
    workload: { clients: 2, ratePerSecond: 0.0001, policy: { timeoutMs: 10_000, giveUpMs: 10_000 } },
    ...change,
  })
  const setup = runSetup(experiment)
  let lines: string[] = []
  const explain = setup.protocol.explain.bind(setup.protocol)
  const simulation = new Simulation(setup, (event) => {
    const line =
      lineOf(event) ??
      narrate(event, explain)
        .map((text) => formatText(text, 'en'))
        .join('; ')
    // The step's title already describes the intervention.
    if (line !== '' && event.kind !== 'intervened') lines.push(line)
  })
  simulation.advance(1_000)
  const sections = steps.map(({ title, interventions = [], releasesHeld, fault, forMs }) => {
    lines = []
    for (const intervention of interventions) simulation.act(intervention)
    for (const { id, dueUs } of simulation.snapshot.messagesInFlight)
      if (releasesHeld === true && dueUs === null)
        simulation.act({ kind: 'handle', message: id, how: { kind: 'deliver' } })
    if (fault !== undefined) simulation.inject({ ...fault, atMs: simulation.nowUs / 1000, untilMs: null })
    simulation.advance(simulation.nowUs + forMs * 1000)
    return `${title}\n----\n${lines.join('\n')}\n`
  })
  return sections.join('\n')
}

function lineOf(event: TraceEvent): string | null {
  switch (event.kind) {
    case 'sent':
      // Client requests and replies are printed from their own events.
      return isClient(event.from) || isClient(event.to)
        ? ''
        : `${event.from} > ${event.to}  ${messageText(event.message)}`
    case 'dropped':
      return `${event.from} > ${event.to}  does not arrive (${event.reason})`
    case 'invoked':
      return `${event.client} asks: ${operationText(event.operation)}`
    case 'completed':
      return `${event.client} is told: ${event.outcome} ${JSON.stringify(event.value)}`
    default:
      return null
  }
}

function messageText({ type, ...members }: Message): string {
  const texts = Object.entries(members as { readonly [name: string]: Json }).map(
    ([name, value]) => `${name} ${typeof value === 'string' ? value : canonicalJson(value)}`,
  )
  return [type, texts.join(', ')].join(' ').trimEnd()
}
