import type { Disruption } from '../../model/disruption.ts'
import { overlapUs } from '../availability/spans.ts'
import type { Measures } from '../measures.ts'

/** The disruption that overlaps most with the period in which clients were served worst. */
export function mainDisruption({ disruptions, impact }: Measures): Disruption | undefined {
  if (impact === null) return undefined
  const overlapping = disruptions.filter((item) => overlapUs(item, impact) > 0)
  return overlapping.sort((a, b) => overlapUs(b, impact) - overlapUs(a, impact))[0]
}
