/**
 * All Chinese translations of `phrase` messages, keyed by their English text and with the same numbered placeholders.
 */
import { filePhrases } from './file-phrases.ts'
import { campaignPhrases } from './campaign-phrases.ts'
import { draftPhrases } from './draft-phrases.ts'
import { cliPhrases } from './cli-phrases.ts'
import { etcdPhrases } from './etcd-phrases.ts'
import { experimentPhrases } from './experiment-phrases.ts'
import { externalPhrases } from './external-phrases.ts'
import { gradingPhrases } from './grading-phrases.ts'
import { historyPhrases } from './history-phrases.ts'
import { inputPhrases } from './input-phrases.ts'
import { labCheckPhrases } from './lab-check-phrases.ts'
import { logPhrases } from './log-phrases.ts'
import { programPhrases } from './program-phrases.ts'
import { theoryPhrases } from './theory-phrases.ts'
import { versionPhrases } from './version-phrases.ts'
import { codePhrases } from './code-phrases.ts'

export const phraseWords: { readonly [english: string]: string } = {
  ...campaignPhrases,
  ...draftPhrases,
  ...cliPhrases,
  ...etcdPhrases,
  ...codePhrases,
  ...experimentPhrases,
  ...externalPhrases,
  ...filePhrases,
  ...gradingPhrases,
  ...historyPhrases,
  ...inputPhrases,
  ...labCheckPhrases,
  ...logPhrases,
  ...programPhrases,
  ...theoryPhrases,
  ...versionPhrases,
}
