/** The text output of `faultline storm`. */
import { faultSettingTexts, formatFaultTitle } from '../../core/narrative/fault-settings-text.ts'
import type { Fault } from '../../core/model/fault.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import type { StormReplay } from '../../host/campaigns/storms.ts'

export function stormLines(replay: StormReplay, language: Language): string[] {
  const { nodes, config, workload, operations, fingerprint, faults, findings, unknown } = replay
  const { kind, clients, ratePerSecond } = workload
  const settings = Object.entries(config).map(([name, value]) => `${name}=${value}`)
  const format = (key: string, values = {}): string => formatText(textFor(key, values), language)
  return [
    format('campaigns.scheduleSetup', { nodes, clients, workload: kind, ratePerSecond }),
    ...(settings.length === 0
      ? []
      : [format('campaigns.scheduleSettings', { settings: settings.join(', ') })]),
    ...faults.toSorted((a, b) => a.atMs - b.atMs).map((fault) => faultLine(fault, language)),
    format('campaigns.scheduleOperations', { ...operations, fingerprint }),
    ...unknown.map(({ check, text }) => format('campaigns.checkUnknown', { check, reason: text })),
    ...(findings.length === 0 ? [format('campaigns.noViolation')] : findings),
  ]
}

function faultLine(fault: Fault, language: Language): string {
  const seconds = (ms: number): string => (ms / 1000).toFixed(3)
  const value = `${seconds(fault.atMs)}–${fault.untilMs === null ? '∞' : seconds(fault.untilMs)}`
  const period = formatText(textFor('text.seconds', { value }), language)
  const name = formatFaultTitle(fault, language)
  return `  ${period.padEnd(13)}  ${[name, ...faultSettingTexts(fault, language)].join(' · ')}`
}
