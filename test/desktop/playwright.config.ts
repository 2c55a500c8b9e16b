import { fileURLToPath } from 'node:url'
import { defineConfig } from '@playwright/test'
import base from '../playwright.config.ts'

/** The same specs run on every program that `FAULTLINE_DESKTOP` can name. */
export default defineConfig({
  ...base,
  testDir: '.',
  snapshotPathTemplate: '{testDir}/pictures/{arg}{ext}',
  outputDir: fileURLToPath(new URL('../../node_modules/.tmp/e2e/desktop', import.meta.url)),
  // Chromium stops drawing a covered window, and only on Linux has each test a screen of its own.
  workers: process.platform === 'linux' ? base.workers! : 1,
  expect: { ...base.expect, toPass: { timeout: base.expect!.timeout!, intervals: [100] } },
  projects: [{ name: 'desktop' }],
  use: { screenshot: 'only-on-failure' },
})
