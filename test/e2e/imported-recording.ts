import { readFileSync } from 'node:fs'
import { test, type Page } from '@playwright/test'
import { uploadChunkLengthMax } from '../../src/contract/guard/parameter-guards.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { writeRunFile } from '../../src/host/recording/run-file.ts'
import '../catalogue.ts'
import { runExperiment } from '../unit/host/traced-run.ts'
import { request } from './app-request.ts'

/** Imports the shared recording of a preset into the app's library, and returns the run's id. */
export async function importRecording(page: Page, experiment: Experiment): Promise<string> {
  const name = 'preset.faultline'
  const path = test.info().outputPath(name)
  writeRunFile(path, await runExperiment({ ...experiment, driver: 'simulated' }))
  const content = readFileSync(path, 'base64')
  const upload = await request(page, 'runs.upload', name)
  for (let at = 0; at < content.length; at += uploadChunkLengthMax)
    await request(page, 'runs.send', upload, content.slice(at, at + uploadChunkLengthMax))
  return (await request(page, 'runs.import', upload)).id
}
