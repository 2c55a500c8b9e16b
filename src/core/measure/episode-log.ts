import type { SystemNote } from '../model/external/system-note.ts'
import type { EpisodeReport } from './measures.ts'

/** The episodes of a round of `test --system`, in order. */
export class EpisodeLog {
  reports: readonly EpisodeReport[] = []

  noted(note: SystemNote, timeUs: number): void {
    const last = this.reports.at(-1)
    if (note.kind === 'episode')
      this.reports = [...this.reports, { name: note.name, fromUs: timeUs, failovers: 0, isComplete: false }]
    else if (last !== undefined && note.kind === 'failover')
      this.reports = this.reports.with(-1, { ...last, failovers: last.failovers + 1 })
    else if (last !== undefined && note.kind === 'episodeEnded')
      this.reports = this.reports.with(-1, { ...last, isComplete: true })
  }
}
