import { defineStore } from 'pinia'
import { openedRun } from './opened-run.ts'

/** A second recorded run, on the same time axis and at the same moment as the one on the bench. */
export const useBeside = defineStore('beside', openedRun)
