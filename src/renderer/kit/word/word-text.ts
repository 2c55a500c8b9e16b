/** Text as the runs of a Word paragraph. */
import { Math as Equation, Tab, TextRun, type IRunOptions, type ParagraphChild } from 'docx'
import { latexToMath } from 'docx/math'
import { splitFormulas } from '../../../core/lab/display/formulas.ts'
import { escapeCharacter, escapeControls } from '../../../core/text/control-characters.ts'

export type RunWriter = (text: string, format?: IRunOptions) => ParagraphChild[]

/** Word refuses a file with a character that XML does not allow, so each is written as its escape. */
export function xmlSafe(text: string): string {
  return escapeControls(text).replace(/[\p{Cs}\uFFFE\uFFFF]/gu, escapeCharacter)
}

export function linesOf(text: string): string[] {
  return text.split(/\r\n?|\n/)
}

/** Line breaks become spaces, as in HTML. */
export const plainRuns: RunWriter = (text, format) =>
  linesOf(xmlSafe(text))
    .join(' ')
    .split(/(\t)/)
    .filter((part) => part !== '')
    .map(
      (part) => new TextRun({ ...format, ...(part === '\t' ? { children: [new Tab()] } : { text: part }) }),
    )

/** A formula becomes an equation of Word, or stays TeX if it uses a command that has no equivalent. */
export const formulaRuns: RunWriter = (text, format) =>
  splitFormulas(xmlSafe(text)).flatMap((part) => {
    if (typeof part === 'string') return plainRuns(part, format)
    try {
      return new Equation({ children: latexToMath(part.tex) })
    } catch {
      return plainRuns(part.source, format)
    }
  })
