import { usualDataFolder } from '../ground/node/folders.ts'
import { earlierRevisions } from '../host/labs/lab-revisions.ts'
import { knownLabs } from '../host/labs/labs.ts'
import type { Terminal } from './terminal.ts'

/** The labs of the app and the teacher's own. What is wrong with one is said, and the others are there. */
export function labsFor(terminal: Terminal): ReturnType<typeof knownLabs> {
  return knownLabs(usualDataFolder(), (sentence) => terminal.tell(`faultline: left out: ${sentence}\n`))
}

/** The same, followed by their earlier revisions, for grading. */
export function revisionsFor(terminal: Terminal): ReturnType<typeof knownLabs> {
  return [...labsFor(terminal), ...earlierRevisions(usualDataFolder())]
}
