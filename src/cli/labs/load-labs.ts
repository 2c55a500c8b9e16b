import { join, resolve } from 'node:path'
import type { StoredTeacherPoints } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { isFolder, pathExists, listFolder } from '../../platform/node/files.ts'
import { defaultDataFolder } from '../../platform/node/folders.ts'
import { earlierRevisions } from '../../host/labs/files/lab-revisions.ts'
import { teacherPointsFileName, TeacherPointsStore } from '../../host/labs/grading/teacher-points-store.ts'
import { readAllLabs, readLab } from '../../host/labs/labs.ts'
import { labFileName } from '../../host/presets/shipped-labs.ts'
import { warnOfSkipped } from '../output/notice.ts'
import type { Terminal } from '../output/terminal.ts'

/** Loads the built-in labs and the user's own. An invalid lab is reported and skipped. */
export function loadLabs(terminal: Terminal, language: Language): ReturnType<typeof readAllLabs> {
  return readAllLabs(defaultDataFolder(), warnOfSkipped(terminal, language))
}

/** Loads all labs, followed by their earlier revisions, for grading. The labs in `folder` take precedence. */
export function loadLabRevisions(
  terminal: Terminal,
  language: Language,
  folder?: string,
): ReturnType<typeof readAllLabs> {
  const files = folder === undefined ? [] : labFilesIn(folder)
  // An invalid lab is an error here, because the user asked for this folder explicitly.
  const folderLabs = files.map((path) => readLab(path))
  return [...folderLabs, ...loadLabs(terminal, language), ...earlierRevisions(defaultDataFolder(), files)]
}

/** The teacher's decisions in the app. A file that cannot be used is reported, and its points stay pending. */
export function loadTeacherDecisions(): StoredTeacherPoints {
  return new TeacherPointsStore(join(defaultDataFolder(), teacherPointsFileName)).read()
}

/** The lab files in the folder of one lab, or in a folder of lab folders. */
function labFilesIn(folder: string): string[] {
  if (!isFolder(folder)) throw new UserError(problemAt(folder, textFor('grades.noSuchLabFolder')))
  const files = ['.', ...listFolder(folder)]
    .map((name) => resolve(folder, name, labFileName))
    .filter((path) => pathExists(path))
  if (files.length === 0) throw new UserError(problemAt(folder, textFor('grades.noLabsInFolder')))
  return files
}
