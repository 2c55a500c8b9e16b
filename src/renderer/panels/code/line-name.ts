import { importedLine } from '../../../core/code/bundle.ts'
import { t } from '../../kit/text/text.ts'

/** Names a line of a source as the editor numbers it: within its file, if the source is a bundle. */
export function lineName(source: string, line: number): string {
  const imported = importedLine(source, line)
  return imported === null ? t('code.line', { line }) : t('code.lineOfFile', { ...imported })
}
