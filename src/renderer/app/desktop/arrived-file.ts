import { uploadChunkBytes } from '../../../contract/history.ts'
import type { ArrivedFile } from '../../../contract/window-channels.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ChosenFile, FilePart } from '../../kit/files/file-dialog.ts'

/** Makes a file of the main process readable like a dropped one. Only the parts that are asked for are read. */
export function readableFile({ path, name, size }: Extract<ArrivedFile, { path: string }>): ChosenFile {
  function slice(start: number, end: number): FilePart {
    const partSize = Math.max(0, Math.min(end, size) - start)
    return {
      size: partSize,
      async arrayBuffer() {
        const bytes = new Uint8Array(partSize)
        for (let done = 0; done < partSize; done += uploadChunkBytes) {
          const length = Math.min(uploadChunkBytes, partSize - done)
          bytes.set(
            Uint8Array.fromBase64(await apiClient().request('window.readFile', path, start + done, length)),
            done,
          )
        }
        return bytes.buffer
      },
    }
  }
  return { ...slice(0, size), name, slice }
}
