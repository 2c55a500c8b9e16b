import { filePhrases } from './file-phrases.ts'
import { campaignPhrases } from './campaign-phrases.ts'
import { draftPhrases } from './draft-phrases.ts'
import { cliPhrases } from './cli-phrases.ts'
import { experimentPhrases } from './experiment-phrases.ts'
import { historyPhrases } from './history-phrases.ts'
import { inputPhrases } from './input-phrases.ts'
import { versionPhrases } from './version-phrases.ts'

/** The Chinese of what is written in English where it is meant (`phrase`): English text → Chinese text, with the same numbered holes. */
export const phraseWords: { readonly [english: string]: string } = {
  ...campaignPhrases,
  ...draftPhrases,
  ...cliPhrases,
  ...experimentPhrases,
  ...filePhrases,
  ...historyPhrases,
  ...inputPhrases,
  ...versionPhrases,
}
