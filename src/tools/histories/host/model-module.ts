import { importDefault } from '#platform/files.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { HistoryModel } from '../../../core/check/history/history-check.ts'
import { validateCustomModel, type CustomModel } from '../../../core/check/linearizable/custom-model.ts'
import { customObject } from '../core/check/objects/custom-object.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'

/** Whether `--model` names a file and not one of our models. */
export function isModelFile(model: string): boolean {
  return /[/\\]|\.[cm]?[jt]s$/.test(model)
}

/**
 * Loads the user's own model, the default export of a module. It is executable code, so only a local user may name it.
 * Throws a `UserError` if it cannot be loaded or is not a model.
 */
export async function modelOfFile(path: string): Promise<HistoryModel> {
  let exported: unknown
  try {
    exported = await importDefault(path)
  } catch (error) {
    throw new UserError(
      problemAt(
        path,
        textFor('history.customModelFailedToLoad', { reason: (error as Error).message.split('\n')[0]! }),
      ),
    )
  }
  if (exported === undefined) throw new UserError(problemAt(path, textFor('history.customModelNotExported')))
  const problem = validateCustomModel(exported)
  if (problem !== null)
    throw new UserError(problemAt(path, textFor('history.invalidCustomModel', { problem })))
  return customObject(exported as CustomModel)
}
