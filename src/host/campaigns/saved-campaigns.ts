/** The folder of the app's earlier campaigns. Each is a .campaign file, named by its id. */
import {
  fileSize,
  joinPath,
  listFolder,
  makeFolder,
  modifiedAtMs,
  move,
  pathExists,
  readBytes,
  writeAtomically,
} from '#platform/files.ts'
import type { SavedCampaign } from '../../contract/campaign.ts'
import { UserError } from '../../contract/user-error.ts'
import { hashOf } from '../../core/base/hash.ts'
import { conclusionOf, joinSentences } from '../../core/comparison/conclusion.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { Language } from '../../core/text/language.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import type { AuthorText } from '../../core/report/run-about.ts'
import { CampaignFile } from './campaign-file.ts'
import { Campaign } from './campaign.ts'

const extension = '.campaign'
/** The list has no conclusion for a larger campaign, because that takes all of its runs. */
const concludedRunsMax = 5_000

export class SavedCampaigns {
  readonly #folder: string
  readonly #bin: string
  readonly #listed = new Map<string, SavedCampaign | null>()

  /** A deleted campaign waits in `bin` for an undo. */
  constructor(folder: string, bin: string) {
    this.#folder = folder
    this.#bin = bin
  }

  has(id: string): boolean {
    return pathExists(this.#pathOf(id))
  }

  read(id: string): Uint8Array {
    return readBytes(this.#existing(this.#pathOf(id)))
  }

  /** Copies a closed campaign file here, unless it has no runs that are not here yet. One that cannot be read is kept too. */
  keep(path: string): void {
    const found = inspect(path, ({ id, runCount }) => ({ id, runCount }))
    const target = this.#pathOf(found?.id ?? hashOf(`${fileSize(path)} ${modifiedAtMs(path)}`))
    const keptRuns = pathExists(target) ? (inspect(target, ({ runCount }) => runCount) ?? 0) : 0
    if (found !== null && found.runCount <= keptRuns) return
    withDiskErrors(target, () => makeFolder(this.#folder))
    writeAtomically(target, readBytes(path))
  }

  setAuthorText(id: string, text: AuthorText): void {
    if (this.has(id)) CampaignFile.setAuthorText(this.#pathOf(id), text)
  }

  /** The newest first. */
  list(language: Language): SavedCampaign[] {
    const names = pathExists(this.#folder) ? listFolder(this.#folder) : []
    return names
      .filter((name) => name.endsWith(extension))
      .flatMap((name) => {
        const path = joinPath(this.#folder, name)
        const savedAtMs = modifiedAtMs(path)
        const key = `${name} ${savedAtMs} ${language}`
        if (!this.#listed.has(key))
          this.#listed.set(
            key,
            inspect(path, (campaign) => savedCampaignOf(campaign, savedAtMs, language)),
          )
        const listed = this.#listed.get(key)
        return listed ? { ...listed, id: name.slice(0, -extension.length) } : []
      })
      .sort((a, b) => b.savedAtMs - a.savedAtMs)
  }

  delete(id: string): void {
    if (this.has(id)) move(this.#pathOf(id), joinPath(this.#bin, id + extension))
  }

  restore(id: string): void {
    move(this.#existing(joinPath(this.#bin, id + extension)), this.#pathOf(id))
  }

  #pathOf(id: string): string {
    return joinPath(this.#folder, id + extension)
  }

  #existing(path: string): string {
    if (!pathExists(path)) throw new UserError(textFor('campaigns.notSaved'))
    return path
  }
}

export function savedCampaignOf(
  campaign: Pick<Campaign, 'id' | 'plan' | 'runCount' | 'plannedRuns' | 'comparison'>,
  savedAtMs: number,
  language: Language,
): SavedCampaign {
  const { id, plan, runCount, plannedRuns } = campaign
  const sentences =
    runCount > concludedRunsMax ? [] : conclusionOf(campaign.comparison, plan.experiment, language).headline
  const headline = joinSentences(
    sentences.map(({ text }) => text),
    language,
  )
  return { id, plan, runs: runCount, of: plannedRuns, savedAtMs, headline }
}

/** Null if the file is damaged, or of a later release. */
function inspect<T>(path: string, read: (campaign: Campaign) => T): T | null {
  let campaign: Campaign | undefined
  try {
    campaign = Campaign.resume(path)
    return read(campaign)
  } catch {
    return null
  } finally {
    campaign?.close()
  }
}
