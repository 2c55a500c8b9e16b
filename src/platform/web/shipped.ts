/** Put in by the build. */
declare const __VERSION__: string
declare const __APP__: string | null
declare const __BUILD_ID__: string

/** Where the lab finds presets and labs, as soon as they were put there. */
export const resourcesFolder = '/resources'

export function appVersion(): string {
  return __VERSION__
}

/** The hash of the core's sources, as in the desktop app and on the command line. */
export function buildId(): string {
  return __BUILD_ID__
}

/** The page lies above what was built for it. */
export const addresses = { page: new URL('..', location.href).href, app: __APP__ }
