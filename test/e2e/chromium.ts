import { existsSync } from 'node:fs'
import type { LaunchOptions } from '@playwright/test'

/**
 * Returns the Chromium that the bootstrap found. A manual run falls back to the system's Chromium, or to Playwright's.
 */
function chromiumPath(): string | undefined {
  const named = process.env.FAULTLINE_CHROMIUM
  if (named !== undefined && named !== '') return named
  return existsSync('/usr/bin/chromium') ? '/usr/bin/chromium' : undefined
}

/** Chromium's sandbox does not work for root, and tests in a container run as root. */
const rootFlags = process.getuid?.() === 0 ? ['--no-sandbox'] : []

/**
 * Without these flags Chromium makes background requests at every start, which is slow and noisy on an offline machine.
 */
const offlineFlags = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-quic',
  '--disable-sync',
  '--no-first-run',
]

/** Without a graphics card, Chromium would emulate one. */
const drawingFlags = ['--disable-gpu']

/** Chromium reads only the last `--disable-features`, so ours repeats Playwright's. */
const playwrightDisables = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
  'msEdgeUpdateLaunchServicesPreferredVersion',
  'msForceBrowserSignIn',
]

/** Even a headless window loads its address bar's popups as web pages, which costs half as much as loading the app. */
const addressBarPopups = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup']

const featureFlags = [`--disable-features=${[...playwrightDisables, ...addressBarPopups].join()}`]

const executablePath = chromiumPath()

export const launchOptions = {
  ...(executablePath === undefined ? {} : { executablePath }),
  // Chromium cannot save to a non-ASCII path under a locale that is not installed, or is not UTF-8.
  ...(process.platform === 'linux' && { env: { ...process.env, LC_ALL: 'C.UTF-8' } }),
  args: [...rootFlags, ...offlineFlags, ...drawingFlags, ...featureFlags],
} satisfies LaunchOptions
