import type { Language } from '../core/model/sentence.ts'
import { usualDataFolder } from '../platform/node/folders.ts'
import { earlierRevisions } from '../host/labs/lab-revisions.ts'
import { knownLabs } from '../host/labs/labs.ts'
import { warnOfSkipped } from './notice.ts'
import type { Terminal } from './terminal.ts'

/** The built-in labs and the user's own. An invalid one is reported and skipped. */
export function labsFor(terminal: Terminal, language: Language): ReturnType<typeof knownLabs> {
  return knownLabs(usualDataFolder(), warnOfSkipped(terminal, language))
}

/** The same, followed by their earlier revisions, for grading. */
export function revisionsFor(terminal: Terminal, language: Language): ReturnType<typeof knownLabs> {
  return [...labsFor(terminal, language), ...earlierRevisions(usualDataFolder())]
}
