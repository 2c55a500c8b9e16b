import { withStudentSeeds, type DrawnFor } from '../../core/lab/for-student.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { withDerivedKeys } from '../plays/lab-positions.ts'

/** The lab for one student, with the keys of their own problems. The grader derives the same from the submission. */
export function forStudent(lab: Lab, student: string, drawnFor?: DrawnFor): Lab {
  return withDerivedKeys(withStudentSeeds(lab, student, drawnFor))
}
