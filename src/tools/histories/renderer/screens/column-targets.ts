import {
  jointTargets,
  layoutFields,
  timeFields,
  timeUnits,
  type HistoryField,
  type RecordLayout,
} from '../../core/history/reading-report.ts'

export const ignoreTarget = 'ignore'

/** The targets that a column can be mapped to, as `ColumnMap` spells them. A time field comes with each unit. */
export function columnTargets(layout: RecordLayout): string[] {
  const withUnits = (field: HistoryField): string[] =>
    timeFields.includes(field) ? [field, ...timeUnits.map((unit) => `${field}_${unit}`)] : [field]
  return [
    ignoreTarget,
    ...layoutFields[layout].flatMap(withUnits),
    'members',
    'entry',
    ...jointTargets.keys(),
  ]
}
