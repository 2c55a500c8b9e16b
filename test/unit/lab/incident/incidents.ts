import { readFileSync } from 'node:fs'
import { isIncidentStep, type IncidentStep } from '../../../../src/core/lab/incident/incident.ts'
import type { Lab } from '../../../../src/core/lab/lab.ts'
import type { CatalogueText } from '../../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { parseLab } from '../../../../src/host/labs/files/lab-file.ts'

export const incidentIds = [
  'full-disk',
  'which-backup',
  'slow-leader',
  'election-storm',
  'dead-member',
  'frozen-account',
]

type Members = { [name: string]: unknown }

export const english = (text: CatalogueText): string => formatText(text, 'en')

/** A built-in lab, with other values at paths such as `steps.0.incident.gone`. */
export function labOf(id: string, changes: Members = {}): Lab {
  const file = JSON.parse(readFileSync(`resources/labs/${id}/lab.json`, 'utf8')) as Members
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split('.')
    names.slice(0, -1).reduce((members, name) => members[name] as Members, file)[names.at(-1)!] = value
  }
  return parseLab(JSON.stringify(file), { presets: [], folder: null })
}

export function incidentOf(id: string, changes: Members = {}): IncidentStep {
  return labOf(id, changes).steps.find(isIncidentStep)!
}
