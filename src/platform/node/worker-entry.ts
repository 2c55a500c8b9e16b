/** Locates the entry file of a worker thread. */

/**
 * The URL of a worker next to the calling module: the TypeScript source when running from sources, otherwise its
 * bundle. A packaged app keeps the bundles outside the asar archive, which worker threads cannot read.
 */
export function workerEntry(name: string, from: string): URL {
  const extension = from.endsWith('.ts') ? 'ts' : 'js'
  const file = new URL(`${name}.worker.${extension}`, from)
  return new URL(file.href.replace('/app.asar/', '/app.asar.unpacked/'))
}
