/**
 * The renderer's catalogue. It is bundled in all languages, because searches match the terms of each. The command
 * line's help is left out, since no screen shows it, and panels/experiment/explanations.ts loads its own messages.
 */
import { bundledCatalogue, provideCatalogue } from '../core/text/catalogue.ts'

const files: { readonly [path: string]: string } = import.meta.glob(
  ['../../resources/locales/*/*.json', '!../../resources/locales/*/{help,setting,role}.json'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)

export function provideLocales(): void {
  provideCatalogue(bundledCatalogue(files))
}
