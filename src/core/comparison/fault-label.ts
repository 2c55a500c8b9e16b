import type { Experiment } from '../experiment/experiment.ts'
import type { Fault } from '../model/fault.ts'
import { faultTitle, formatFaultLabel, plannedFault, withClientPlaces } from '../narrative/fault-name.ts'
import { faultByRole } from '../narrative/move-by-role.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { Language } from '../text/language.ts'

/** The label of a fault's bar. */
export function scheduledFaultLabel(fault: Fault, experiment: Experiment, language: Language): string {
  return formatFaultLabel(withClientPlaces(scheduledFaultTitle(fault, experiment), fault), language)
}

/** A system that this version does not know has no roles. */
export function scheduledFaultTitle(fault: Fault, experiment: Experiment): CatalogueText {
  const info = findProtocolInfo(experiment)
  const schedule = [...experiment.faults, ...(experiment.deeds ?? [])]
  return info === null ? faultTitle([plannedFault(fault)]) : faultByRole(fault, info, schedule)
}
