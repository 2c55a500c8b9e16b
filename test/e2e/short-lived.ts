import { isSoak } from '../soak.ts'

/**
 * V8's flags for an app that lives for one test: its top tier of compilation costs more CPU than it saves in that time.
 * The soak run keeps the engine as users have it.
 */
export const shortLivedFlags: readonly string[] = isSoak ? [] : ['--no-turbofan']

/** The same, as arguments of Chromium or Electron. */
export const shortLivedSwitches: readonly string[] = shortLivedFlags.map((flag) => `--js-flags=${flag}`)
