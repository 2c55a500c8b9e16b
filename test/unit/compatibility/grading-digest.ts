import { canonicalJson } from '../../../src/core/base/canonical-json.ts'
import { hashOf } from '../../../src/core/base/hash.ts'
import type { Json } from '../../../src/core/base/json.ts'
import { isScored, pointsOf } from '../../../src/core/lab/grading/score.ts'
import type { EstimateStep, Lab } from '../../../src/core/lab/lab.ts'
import { criteriaOf } from '../../../src/core/lab/revision.ts'

/** A hash of all that decides a lab's points, and of nothing that it only says or shows. */
export function gradingDigest({ steps }: Lab): string {
  const targetOf = ({ fact, closeFactor, theoretical }: EstimateStep): unknown => {
    const [id, name] = fact.split('.') as [string, string]
    const about = steps.filter((step) => step.kind === 'experiment').find((step) => step.id === id)
    return [closeFactor, theoretical ?? about?.facts[name] ?? null]
  }
  const grading = steps
    .filter(isScored)
    .map((step) => [criteriaOf(step), pointsOf(step), step.kind === 'estimate' ? targetOf(step) : null])
  return hashOf(canonicalJson(grading as Json))
}
