/** Finds the formulas and images in a lab's texts that students would not see as intended. */
import { joinPath, pathExists } from '#platform/files.ts'
import { formulasIn, katexOptions, proseOf, type Formula } from '../../../core/lab/display/formulas.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { imagesIn } from '../../../core/report/lab/markdown-images.ts'
import { imageBytesMax, imageExtensions } from '../files/lab-images.ts'
import { textsOf } from '../files/lab-texts.ts'

/** Fields that also appear in lists, tooltips and the names of runs, where nothing is typeset. */
const plainTextField = /^(title|summary|belief)\.|\.(unit|label)\./

export async function checkTexts(
  lab: Lab,
  folder: string,
): Promise<{ problems: CatalogueText[]; warnings: CatalogueText[] }> {
  const problems: CatalogueText[] = []
  const warnings: CatalogueText[] = []
  for (const { path, text } of textsOf(lab)) {
    for (const formula of formulasIn(text)) {
      const problem = await formulaProblem(formula)
      if (problem !== null) problems.push(problemAt(path, problem))
      else if (plainTextField.test(path)) warnings.push(problemAt(path, textFor('labFile.formulaNotTypeset')))
    }
    if (/\\\(|^[ \t]*\\\[(?!.*\\\])/m.test(proseOf(text).replaceAll('\\\\', '')))
      warnings.push(problemAt(path, textFor('labFile.formulaNotClosed')))
    for (const target of imagesIn(text).filter((image) => !Object.hasOwn(lab.images ?? {}, image))) {
      const isAddress = /^(\w+:|\/\/)/.test(target)
      if (!isAddress && !pathExists(joinPath(folder, target)))
        problems.push(problemAt(path, textFor('labFile.imageMissing', { target })))
      else
        warnings.push(
          problemAt(
            path,
            textFor('labFile.imageUnusable', {
              target,
              megabytes: imageBytesMax / 1e6,
              extensions: imageExtensions.join(', '),
            }),
          ),
        )
    }
  }
  return { problems, warnings }
}

async function formulaProblem({ tex, display }: Formula): Promise<CatalogueText | null> {
  // JSON reads a single backslash before "times" or "neq" as a tab or a line break, which TeX would accept.
  if (/[\b\f]|[\t\r][a-z]/.test(tex) || (!display && /\n[a-z]/.test(tex)))
    return textFor('labFile.controlCharacterInFormula', { tex: JSON.stringify(tex) })
  const { default: katex } = await import('katex')
  try {
    katex.renderToString(tex, { ...katexOptions, displayMode: display })
    return null
  } catch (error) {
    const reason = error instanceof katex.ParseError ? error.rawMessage : String(error)
    return textFor('labFile.formulaInvalid', { tex: tex.trim(), reason })
  }
}
