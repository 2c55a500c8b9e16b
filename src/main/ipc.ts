import { ipcMain, type BrowserWindow, type IpcMainInvokeEvent } from 'electron'
import type { Host } from '../host/host.ts'
import { serveIpcChannels, type IpcServerOptions } from './ipc-channels.ts'
import type { PageAddress } from './page-address.ts'

/** Binds the host to the window. This is the only place that receives IPC. */
export function bindHost(
  host: Pick<Host, 'request' | 'listen'>,
  window: BrowserWindow,
  page: PageAddress,
  onDone: IpcServerOptions<unknown>['onDone'],
): () => void {
  return serveIpcChannels<IpcMainInvokeEvent>({
    receiver: ipcMain,
    host,
    isOwnSender: ({ senderFrame }) =>
      !window.isDestroyed() &&
      senderFrame !== null &&
      senderFrame === window.webContents.mainFrame &&
      page.isOwn(senderFrame.url),
    send: (stream, frame) => sendFrame(window, stream, frame),
    onDone,
  })
}

export function sendFrame(window: BrowserWindow, stream: string, frame: string): void {
  if (!window.isDestroyed() && !window.webContents.isCrashed()) window.webContents.send(stream, frame)
}
