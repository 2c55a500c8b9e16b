import { defineStore } from 'pinia'
import { createHistoryView } from '../../../../renderer/panels/history/history-view.ts'
import { useAnalysis } from '../stores/analysis.ts'

/** The view of the Histories screen, which outlasts a visit to another screen. */
export const useHistoryView = defineStore('history-view', () => createHistoryView(useAnalysis()))
