/** The parts of a submission that two students are unlikely to share by chance. */
import { freeTextOf, type SubmissionGrade } from './submission.ts'

/** Shorter answers, and smaller changes to a skeleton, are often equal in honest work. In characters, without spaces. */
const textLengthMin = 60
const codeLengthMin = 200

/**
 * The keys that identify a submission's runs: each run's id, and its fingerprint if it has manually injected faults.
 * Without those, every student's trace is the same.
 */
export function runKeys({ steps }: SubmissionGrade): string[] {
  return steps.flatMap(({ run }) => {
    if (run === null) return []
    return [run.id, ...(run.isHandmade ? [run.fingerprint] : [])]
  })
}

export function codeKeys({ steps }: SubmissionGrade): string[] {
  return steps.flatMap(({ source = '', writtenLength = 0 }) =>
    writtenLength < codeLengthMin ? [] : [codeLines(source).join('')],
  )
}

export function freeTextKeys({ lab, steps }: SubmissionGrade): string[] {
  return steps.flatMap((step) => {
    const text = (freeTextOf(step) ?? '').normalize('NFKC').toLowerCase().replace(/\s/g, '')
    // A Chinese character says about as much as three letters.
    return text.replace(/\p{Script=Han}/gu, '...').length < textLengthMin
      ? []
      : [`${lab} ${step.step} ${text}`]
  })
}

/** Equal answers prove nothing, unless they were also saved in the same millisecond. */
export function saveKeys({ lab, madeAt, steps }: SubmissionGrade): string[] {
  return [JSON.stringify([lab, madeAt, steps.map(({ answer }) => answer)])]
}

/** The number of characters in the lines of code that are not in the skeleton. */
export function writtenLength(source: string, skeleton: string): number {
  const given = new Set(codeLines(skeleton))
  return codeLines(source)
    .filter((line) => !given.has(line))
    .join('').length
}

/** Without comments, spaces and semicolons, and with one kind of quote, so that reformatting changes nothing. */
function codeLines(source: string): string[] {
  return source
    .replace(/\/\*[^]*?(\*\/|$)|\/\/.*/g, '')
    .split('\n')
    .map((line) => line.replace(/[\s;]/g, '').replaceAll('"', "'"))
}
