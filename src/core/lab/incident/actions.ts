import type { OperatorAction } from '../../model/operator-action.ts'
import type { LabIncident } from './incident.ts'

/** Whether the incident offers the action. It may still be refused, for example if there is no leader. */
export function isAllowed(incident: LabIncident, action: OperatorAction): boolean {
  if (action.kind === 'drill') return hasDrill(incident)
  if (action.kind !== 'set') return incident.actions.includes(action.kind)
  return incident.settings.some(
    ({ setting, values }) => setting === action.setting && values.includes(action.value),
  )
}

export function hasDrill({ goals }: LabIncident): boolean {
  return goals.some(({ kind }) => kind === 'drill')
}
