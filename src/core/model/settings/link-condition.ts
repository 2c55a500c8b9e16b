import type { Fault } from '../fault.ts'

/** Whether a fault of this kind can describe the links of a healthy network. */
export function isLinkConditionKind(kind: string): boolean {
  return kind === 'delay' || kind === 'bandwidth'
}

/** Delays and bandwidth limits that last for the whole run. They describe the network and are not failures. */
export function linkConditions(experiment: {
  readonly faults: readonly Fault[]
  readonly durationSeconds: number
}): Fault[] {
  return experiment.faults.filter(
    ({ kind, atMs, untilMs }) =>
      isLinkConditionKind(kind) && atMs === 0 && (untilMs ?? Infinity) >= experiment.durationSeconds * 1000,
  )
}
