/**
 * The images that a lab's Markdown refers to. They are stored next to its lab.json, and reach the renderer as data
 * URLs.
 */
import { base64Of } from '#platform/bytes.ts'
import { joinPath, isFolder, pathExists, readBytes } from '#platform/files.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { imagesIn } from '../../../core/report/lab/markdown-images.ts'
import { textsOf } from './lab-texts.ts'

export const imageBytesMax = 1_000_000
const mediaTypes = new Map([
  ['png', 'image/png'],
  ['jpg', 'image/jpeg'],
  ['jpeg', 'image/jpeg'],
  ['gif', 'image/gif'],
  ['webp', 'image/webp'],
  ['svg', 'image/svg+xml'],
])
export const imageExtensions: readonly string[] = [...mediaTypes.keys()]

/**
 * Reads the images as data URLs, by target. An image that cannot be shown is left out; `labs check-file` reports it.
 */
export function readImages(lab: Lab, folder: string): { readonly [target: string]: string } {
  const images: { [target: string]: string } = {}
  for (const target of new Set(textsOf(lab).flatMap(({ text }) => imagesIn(text)))) {
    const [, name, extension] = /^(?:\.\/)?([^/\\:\0]+\.(\w+))$/.exec(target) ?? []
    const mediaType = mediaTypes.get(extension?.toLowerCase() ?? '')
    if (name === undefined || mediaType === undefined) continue
    const path = joinPath(folder, name)
    const bytes = pathExists(path) && !isFolder(path) ? readBytes(path) : null
    if (bytes !== null && bytes.length <= imageBytesMax)
      images[target] = `data:${mediaType};base64,${base64Of(bytes)}`
  }
  return images
}
