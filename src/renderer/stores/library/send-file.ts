import { uploadChunkBytes } from '../../../contract/history.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'

/** Uploads a file to the library, and returns the upload's id. `onProgress` receives the number of bytes sent. */
export async function sendParts(
  file: ChosenFile,
  isCurrent = (): boolean => true,
  onProgress?: (bytes: number) => void,
): Promise<string> {
  const id = await apiClient().request('runs.upload', file.name)
  await sendChunks(file, (content) => apiClient().request('runs.send', id, content), isCurrent, onProgress)
  return id
}

/** Sends a file in chunks of base64, so that neither the renderer nor one request holds all of it. */
export async function sendChunks(
  file: ChosenFile,
  send: (content: string) => Promise<void>,
  isCurrent: () => boolean,
  onProgress?: (bytes: number) => void,
): Promise<void> {
  for (let offset = 0; offset < file.size && isCurrent(); offset += uploadChunkBytes) {
    onProgress?.(offset)
    const part = await file.slice(offset, offset + uploadChunkBytes).arrayBuffer()
    await send(new Uint8Array(part).toBase64())
  }
}
