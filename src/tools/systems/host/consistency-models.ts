/** The names that Maelstrom's `--consistency-models` takes, which are Elle's. */
import { suggestKey } from '../../../contract/guard/nearest-key.ts'
import { UserError } from '../../../contract/user-error.ts'
import {
  isolationLevels,
  parseIsolationLevel,
  type IsolationLevel,
} from '../../../core/check/transactions/isolation-level.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'

/** Mostly from Adya's thesis, in lower case. */
const aliases = new Map<string, IsolationLevel>([
  ['pl-1', 'read-uncommitted'],
  ['pl-2', 'read-committed'],
  ['pl-cs', 'cursor-stability'],
  ['pl-2l', 'monotonic-view'],
  ['pl-msr', 'monotonic-snapshot-read'],
  ['pl-2+', 'consistent-view'],
  ['pl-fcv', 'forward-consistent-view'],
  ['pl-2.99', 'repeatable-read'],
  ['pl-si', 'snapshot-isolation'],
  ['pl-3u', 'update-serializable'],
  ['pl-3', 'serializable'],
  ['pl-ss', 'strict-serializable'],
  ['strong-session-pl-1', 'strong-session-read-uncommitted'],
  ['strong-session-pl-2', 'strong-session-read-committed'],
  ['strong-pl-1', 'strong-read-uncommitted'],
  ['strong-pl-2', 'strong-read-committed'],
  ['conflict-serializable', 'serializable'],
  ['rola', 'update-atomic'],
])

/** These models say nothing about transactions. */
const singleObjectModels = [
  'linearizable',
  'sequential',
  'pram',
  'writes-follow-reads',
  'monotonic-reads',
  'monotonic-writes',
  'read-your-writes',
]

/** Resolves a name to an isolation level under Faultline's name, or to a single-object model. Rejects anything else. */
export function consistencyModel(input: string): string {
  const name = input.toLowerCase()
  const model =
    parseIsolationLevel(name) ??
    aliases.get(name) ??
    singleObjectModels.find((candidate) => candidate === name)
  if (model !== undefined) return model
  const available = [...isolationLevels, ...singleObjectModels]
  throw new UserError(
    problemAt(
      '--consistency-models',
      textFor('cli.unknownName', { name: input, hint: suggestKey(input, available) }),
    ),
  )
}
