/** The labs that the user has handed out, as they grade. */
import { joinPath, modifiedAtMs } from '#platform/files.ts'
import { reasonOf } from '../../../contract/user-error.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { problemAt, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { labNamesIn } from '../../presets/shipped-labs.ts'
import { myLabsFolder } from '../editor/lab-drafts.ts'
import { gradingRevisions, readVersions, versionPathsIn } from './lab-versions.ts'

interface ReadCopy {
  readonly labs: readonly Lab[]
  readonly problems: readonly CatalogueText[]
}

export class TeacherCopies {
  readonly #folder: string
  readonly #read = new Map<string, ReadCopy & { readonly stamp: string }>()

  constructor(dataFolder: string) {
    this.#folder = myLabsFolder(dataFolder)
  }

  /** The revisions of all these labs, each lab's current one first. A damaged version is left out. */
  get revisions(): Lab[] {
    return labNamesIn(this.#folder).flatMap((id) => this.#copyOf(id).labs)
  }

  /** Why a version is left out, by its lab's id. */
  get problems(): ReadonlyMap<string, CatalogueText> {
    return new Map(
      labNamesIn(this.#folder).flatMap((id) =>
        this.#copyOf(id)
          .problems.slice(0, 1)
          .map((problem) => [id, problem]),
      ),
    )
  }

  /** Changes with every new version, also with one that only corrects a key and so keeps its hash, and when a file is damaged or repaired. */
  stampOf(id: string): string {
    return versionPathsIn(joinPath(this.#folder, id))
      .map((path) => `${path} ${modifiedAtMs(path)}`)
      .join()
  }

  #copyOf(id: string): ReadCopy {
    const stamp = this.stampOf(id)
    if (this.#read.get(id)?.stamp !== stamp)
      this.#read.set(id, { stamp, ...readCopy(joinPath(this.#folder, id), id) })
    return this.#read.get(id)!
  }
}

function readCopy(folder: string, id: string): ReadCopy {
  const { versions: stored, problems } = readVersions(folder)
  // A folder that a file manager has copied is another lab, which these versions are not of.
  const versions = stored.filter((version) => {
    try {
      return version.lab.id === id && gradingRevisions({ folder, versions: [version] }).length > 0
    } catch (error) {
      problems.push(problemAt(version.madeAt, reasonOf(error)))
      return false
    }
  })
  return { labs: gradingRevisions({ folder, versions }), problems }
}

/** `own` labs grade in place of installed ones with their id, of which only those with keys remain, as former files. */
export function withTeacherCopies(own: readonly Lab[], installed: readonly Lab[]): Lab[] {
  const others = installed.flatMap((lab) => {
    if (!own.some(({ id }) => id === lab.id)) return lab
    return lab.homework === 'sealed' ? [] : { ...lab, earlier: { release: null } }
  })
  return [...own, ...others]
}
