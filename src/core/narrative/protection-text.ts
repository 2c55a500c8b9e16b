/** User-facing text for disk faults and disk protection. */
import type { DiskProtection } from '../disk/protection.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { commaList } from './name-list.ts'

/** A short description of each disk protection. */
export function protectionTexts({ checks, mirrored, scrubMs }: DiskProtection): CatalogueText[] {
  return [
    textFor(`disk.checks.${checks}`),
    ...(mirrored.length === 0 ? [] : [textFor('disk.mirrored', { nodes: commaList(mirrored) })]),
    ...(scrubMs === null ? [] : [textFor('disk.scrubbing', { ms: scrubMs })]),
  ]
}
