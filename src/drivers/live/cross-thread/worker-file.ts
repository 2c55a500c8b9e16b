/** Locates the entry files of the cluster's threads. */

/** The kinds of thread, each with its own entry file. */
export type WorkerName = keyof typeof sourceFolders

const sourceFolders = { cluster: 'control', node: 'node', switch: 'switch', clients: 'clients' }

/**
 * `node.worker.ts` in its own folder when running from sources (Node.js strips the types), otherwise `node.worker.js`
 * next to the bundle's chunk. A packaged app keeps the entries outside the archive.
 */
export function workerFile(name: WorkerName, from: string = import.meta.url): URL {
  const path = from.endsWith('.ts')
    ? `../${sourceFolders[name]}/${name}.worker.ts`
    : `${from.includes('/chunks/') ? '..' : '.'}/${name}.worker.js`
  const file = new URL(path, from)
  return new URL(file.href.replace('/app.asar/', '/app.asar.unpacked/'))
}
