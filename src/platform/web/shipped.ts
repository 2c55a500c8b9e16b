/** The web edition's resources folder, version and build id. */

/** Defined by the bundler. */
declare const __VERSION__: string
declare const __APP__: string | null
declare const __BUILD_ID__: string

/** The folder that holds the presets and labs once they are loaded. */
export const resourcesFolder = '/resources'

export function appVersion(): string {
  return __VERSION__
}

/** The hash of the core's sources, as in the desktop app and on the command line. */
export function buildId(): string {
  return __BUILD_ID__
}

/** The page's URL is one level above its built assets. */
export const addresses = { page: new URL('..', location.href).href, app: __APP__ }
