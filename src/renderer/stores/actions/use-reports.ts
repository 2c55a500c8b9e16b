/** The report that "Add to report" adds to, and the ways into a report. */
import { defineStore } from 'pinia'
import type { ReportView } from '../../../contract/report.ts'
import { runsOf, type PartSource } from '../../../core/report/saved-report.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import { currentLanguage, t } from '../../kit/text/text.ts'
import { useReplay } from '../run/replay.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { usePlace } from '../ui/place.ts'
import { useSettings } from '../ui/settings.ts'
import { sendParts } from '../library/send-file.ts'

export const useReports = defineStore('reports', () => {
  const navigation = useNavigation()
  const notices = useNotices()
  const place = usePlace()
  const replay = useReplay()
  const settings = useSettings()
  /** The notice about the latest addition, whose buttons the next one outdates. */
  let noticeId = 0
  let queue: Promise<unknown> = Promise.resolve()

  /** Parts keep the order of the clicks, and two quick ones go to the same new report. Errors are shown as notices. */
  const inTurn = (work: () => Promise<unknown>): Promise<unknown> =>
    (queue = queue.then(() => notices.attempt(work)))
  const view = (id: string): Promise<ReportView> =>
    apiClient().request('reports.get', id, currentLanguage.value)

  /** Makes a report the current one. That holds for this session even if it cannot be stored. */
  function choose(reportId: string): void {
    // Its "Move to a new report" would drop what is typed from now on.
    notices.dismiss(noticeId)
    settings.setPreference('report', reportId).catch(() => undefined)
  }

  /** The report that was last opened, edited or added to; null if it is gone. */
  async function current(): Promise<ReportView | null> {
    const chosen = settings.getPreference<string>('report', '')
    const listed = chosen === '' ? [] : await apiClient().request('reports.list', currentLanguage.value)
    return listed.some(({ id, problem }) => id === chosen && problem === null) ? view(chosen) : null
  }

  function open(id: string): void {
    choose(id)
    show(id)
  }

  function show(id: string): void {
    notices.dismiss(noticeId)
    navigation.go({ view: 'report', id })
  }

  /** A simulation that a report refers to is listed in Results. */
  async function keepRun(source: PartSource): Promise<void> {
    if (replay.id !== null && runsOf(source).includes(replay.id)) await replay.keep()
  }

  /** A run goes before the moments that were added while it ran, which then are its pictures. */
  async function addPart(id: string | null, source: PartSource): Promise<{ id: string; partId: string }> {
    await keepRun(source)
    const made = await apiClient().request('reports.add', id, source)
    const parts = source.kind === 'runs' ? (await view(made.id)).parts : []
    const index = parts.findIndex((part) => part.source.kind === 'moment' && isSameRun(part.source, source))
    if (index >= 0) await apiClient().request('reports.move', made.id, made.partId, index)
    return made
  }

  /** A run that the report already has is not added again. */
  async function addTo(target: ReportView | null, sources: readonly PartSource[]): Promise<void> {
    const present = target?.parts.map(({ source }) => JSON.stringify(source))
    const added = sources.filter(
      (source) => source.kind !== 'runs' || !present?.includes(JSON.stringify(source)),
    )
    let id = target?.id ?? null
    const partIds: string[] = []
    for (const source of added) {
      const made = await addPart(id, source)
      partIds.push(made.partId)
      choose((id = made.id))
    }
    async function moveToNew(): Promise<void> {
      await addTo(null, sources)
      for (const partId of partIds) await apiClient().request('reports.remove', id!, partId)
    }
    const report = await view(id!)
    const values = { title: reportTitle(report), count: report.parts.length }
    notices.dismiss(noticeId)
    notices.notify(
      t(added.length > 0 ? 'addToReport.added' : 'addToReport.present', values),
      { label: t('app.openSaved'), run: () => open(report.id) },
      target && { label: t('addToReport.moveToNew'), run: () => void inTurn(moveToNew) },
    )
    noticeId = notices.notices.at(-1)!.id
  }

  /** Adds parts to the current report, or else to a new one. */
  const add = (sources: readonly PartSource[]): Promise<unknown> =>
    inTurn(async () => addTo(await current(), sources))

  /** Opens the user's own report that has the figures of just this source, or else a new one. */
  function openOn(source: PartSource): Promise<unknown> {
    const isLast = place.claim()
    return inTurn(async () => {
      await keepRun(source)
      const report = await current()
      const id = await apiClient().request('reports.of', source, ...(report === null ? [] : [report.id]))
      // A look at one run's report does not turn later parts away from the report that is being collected.
      if (report === null) choose(id)
      if (isLast()) show(id)
    })
  }

  /** Returns the id of the file's report. */
  async function importFile(file: ChosenFile): Promise<string> {
    return apiClient().request('reports.open', await sendParts(file))
  }

  async function openFile(file: ChosenFile): Promise<void> {
    const isLast = place.claim()
    const id = await importFile(file)
    if (isLast()) open(id)
  }

  return { current, choose, open, add, openOn, importFile, openFile }
})

export function reportTitle({ texts, defaultTitle }: ReportView): string {
  return texts.title.trim() || defaultTitle
}

function isSameRun(a: PartSource, b: PartSource): boolean {
  return runsOf(a).join() === runsOf(b).join()
}
