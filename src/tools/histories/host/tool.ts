import type { ApiSection } from '../../../contract/channels.ts'
import type { HostTool } from '../../../host/tools.ts'
import { HistoryService } from './histories.ts'
import { historyModelInfos } from './history-result.ts'
import { checkHistoryStep } from './history-step.ts'

export const historiesTool: HostTool = {
  start({ folder, library, onHistoryProgress }) {
    const warn = (sentence: string): void => console.warn(`faultline: skipped: ${sentence}`)
    const histories = new HistoryService(folder, (id) => library.call('history', id), onHistoryProgress, warn)
    return { api: historiesApi(histories), close: () => histories.close() }
  },
  checkHistoryStep,
}

function historiesApi(histories: HistoryService): ApiSection<'histories'> {
  return {
    'histories.models': async () => historyModelInfos(),
    'histories.get': async () => histories.opened,
    'histories.samples': async () => histories.samples(),
    'histories.upload': (name, after) => histories.upload(name, after),
    'histories.send': (upload, content) => histories.send(upload, content),
    'histories.open': (source, format, options) => histories.open(source, format, options),
    'histories.operations': (from, limit) => histories.operations(from, limit),
    'histories.check': (query) => histories.runChecks(query),
    'histories.cancel': async () => histories.cancel(),
  }
}
