import type { DownloadItem, Session } from 'electron'

/** Follows the files that the page saves. Returns a function that waits until those being written are complete. */
export function trackDownloads(session: Session): () => Promise<unknown> {
  const pending = new Map<DownloadItem, Promise<unknown>>()
  session.on('will-download', (_event, item) => {
    // Electron would title the save dialog with the URL.
    item.setSaveDialogOptions({ title: item.getFilename() })
    const ended = new Promise<void>((resolve) => {
      item.once('done', () => resolve())
      // A download that could be resumed is never done.
      item.on('updated', (_update, state) => state === 'interrupted' && resolve())
    })
    pending.set(
      item,
      ended.then(() => pending.delete(item)),
    )
  })
  // An item has no path while its save dialog is open.
  return () =>
    Promise.all([...pending].flatMap(([item, ended]) => (item.getSavePath() === '' ? [] : [ended])))
}
