/** Locates the entry files of the cluster's threads. */

/** The kinds of thread, each with its own entry file. */
export type WorkerName = 'cluster' | 'node' | 'switch' | 'clients'

/**
 * `node.worker.ts` next to this file when running from sources (Node.js strips the types), otherwise `node.worker.js`
 * next to the bundle's chunk. A packaged app keeps the entries outside the archive.
 */
export function workerFile(name: WorkerName, from: string = import.meta.url): URL {
  const extension = from.endsWith('.ts') ? 'ts' : 'js'
  const folder = from.includes('/chunks/') ? '..' : '.'
  const file = new URL(`${folder}/${name}.worker.${extension}`, from)
  return new URL(file.href.replace('/app.asar/', '/app.asar.unpacked/'))
}
