/** Prepares a picture that is pasted or chosen for a lab's folder. */
import { t } from '../../../../kit/text/text.ts'

const extensions = new Map([
  ['image/png', 'png'],
  ['image/jpeg', 'jpg'],
  ['image/gif', 'gif'],
  ['image/webp', 'webp'],
  ['image/svg+xml', 'svg'],
])
export const pictureTypes: readonly string[] = [...extensions.keys()]

const bytesMax = 1_000_000
/** The longer side of a picture that is too large, for each try. */
const sidesPx = [2_000, 1_400, 900]

/** Its content is base64. A picture that is too large for a lab is scaled down. */
export async function storablePicture(file: Blob): Promise<{ extension: string; content: string }> {
  const picture = file.size <= bytesMax ? file : await scaledDown(file).catch(() => null)
  const extension = extensions.get(picture?.type ?? '')
  if (picture === null || extension === undefined) {
    const values = { megabytes: bytesMax / 1e6, extensions: [...extensions.values()].join(', ') }
    throw new Error(t('myLabs.unusablePicture', values))
  }
  return { extension, content: new Uint8Array(await picture.arrayBuffer()).toBase64() }
}

async function scaledDown(file: Blob): Promise<Blob | null> {
  const bitmap = await createImageBitmap(file)
  for (const sidePx of sidesPx) {
    const scale = Math.min(1, sidePx / Math.max(bitmap.width, bitmap.height))
    const canvas = new OffscreenCanvas(Math.ceil(scale * bitmap.width), Math.ceil(scale * bitmap.height))
    const context = canvas.getContext('2d')!
    // JPEG has no transparency, and would make it black.
    context.fillStyle = 'white'
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
    const scaled = await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.85 })
    if (scaled.size <= bytesMax) return scaled
  }
  return null
}
