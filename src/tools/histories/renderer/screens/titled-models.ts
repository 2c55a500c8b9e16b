import type { HistoryModelInfo } from '../../contract/history.ts'
import type { Language } from '../../../../core/text/language.ts'

export interface TitledModel {
  readonly id: string
  readonly title: string
  readonly operations: string
  /** Whether an earlier model has the same title. */
  readonly isVariant: boolean
}

/** The models for display. If two share a title, the second gets its id. */
export function titledModels(modelInfos: readonly HistoryModelInfo[], language: Language): TitledModel[] {
  const models = modelInfos.map(({ id, title, operations }) => ({
    id,
    title: title[language],
    operations: operations[language],
  }))
  return models.map((model, i) => {
    const isVariant = models.slice(0, i).some(({ title }) => title === model.title)
    return { ...model, title: isVariant ? `${model.title} (${model.id})` : model.title, isVariant }
  })
}
