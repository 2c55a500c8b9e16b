/** A lab run's main fault, and the failover that followed it. */
import type { LabRunData, FaultSpan } from './run-data.ts'

/**
 * The fault that a check refers to, optionally of one `kind`: the judged try, or else the first that hit the leader, or
 * else the first that had an effect. Background latency counts only if there is no other fault.
 */
export function mainFault(runData: LabRunData, kind?: string): FaultSpan | null {
  const { judged } = runData
  if (judged !== undefined && (kind ?? judged.kind) === judged.kind) return judged
  const effective = runData.faults.filter((fault) => !fault.inert && (kind ?? fault.kind) === fault.kind)
  const foreground = effective.filter(({ isLatency }) => !isLatency)
  return foreground.find(hitLeader) ?? foreground[0] ?? effective[0] ?? null
}

/** The partition that checks and facts refer to; null unless it has two sides and is suitable. */
export function mainPartition(
  runData: LabRunData,
  isSuitable: (fault: FaultSpan) => boolean = () => true,
): FaultSpan | null {
  const main = runData.hasFaultByCheck ? null : mainFault(runData, 'partition')
  const candidates = main === null ? runData.faults : [main]
  return candidates.find((fault) => fault.sides.length === 2 && isSuitable(fault)) ?? null
}

/** The first leadership of another node after a fault began; null if there is none, or if nobody led before. */
export function findNextLeader(
  fault: FaultSpan,
  runData: LabRunData,
): LabRunData['leaderships'][number] | null {
  if (fault.leader === null && !runData.rules.countsFirstLeader) return null
  return (
    runData.leaderships.find(
      (leadership) => leadership.timeUs > fault.fromUs && leadership.node !== fault.leader,
    ) ?? null
  )
}

/** Whether a fault hit the node that led when it began. A partition hits the nodes on its smaller side. */
export function hitLeader({ leader, targets, sides }: FaultSpan): boolean {
  const [small = [], large = []] = sides
  const affected = sides.length === 2 && small.length < large.length ? small : targets
  return leader !== null && affected.includes(leader)
}

/** The time from the fault to the first acknowledgement of an operation that began after it, or null. */
export function servedAgainMs(fault: FaultSpan, { acknowledgements }: LabRunData): number | null {
  const first = acknowledgements.find(({ operation }) => operation.callUs > fault.fromUs)
  return first === undefined ? null : Math.round((first.timeUs - fault.fromUs) / 1000)
}
