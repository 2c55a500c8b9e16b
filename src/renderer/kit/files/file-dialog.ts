import type { FileContent } from '../../../contract/api.ts'
import { checkSize, decodeText, fileBytesMax } from '../../../contract/text-file.ts'

export type FilePart = Pick<Blob, 'size' | 'arrayBuffer'>

/** The part of `File` that the app reads. The desktop app also makes one from a path. */
export interface ChosenFile extends FilePart {
  readonly name: string
  readonly webkitRelativePath?: string
  slice(start: number, end: number): FilePart
}

/** Lets the user choose a file; null if they cancel. */
export async function chooseFile(accept: string): Promise<File | null> {
  return (await openFilePicker({ accept }))[0] ?? null
}

export function chooseFiles(accept: string): Promise<readonly File[]> {
  return openFilePicker({ accept, multiple: true })
}

/** All files of a folder and its subfolders. */
export function chooseFolder(): Promise<readonly File[]> {
  return openFilePicker({ webkitdirectory: true })
}

function openFilePicker(options: Partial<HTMLInputElement>): Promise<readonly File[]> {
  return new Promise((resolve) => {
    const input = document.createElement('input')
    Object.assign(input, { type: 'file', ...options })
    input.addEventListener('change', () => resolve([...(input.files ?? [])]))
    input.addEventListener('cancel', () => resolve([]))
    input.click()
  })
}

/** Unlike `File.text`, reads UTF-16 and refuses other encodings instead of garbling them. */
export async function readTextFile(file: ChosenFile, bytesMax: number): Promise<string> {
  checkSize(file.size, bytesMax)
  return decodeText(new Uint8Array(await file.arrayBuffer()), bytesMax)
}

/** Reads a file as base64 for the host to decode. Throws if the file is too large for a request. */
export async function readFileContent(file: ChosenFile): Promise<FileContent> {
  checkSize(file.size, fileBytesMax.inApp)
  const content = new Uint8Array(await file.arrayBuffer()).toBase64()
  return { name: file.name, mediaType: '', encoding: 'base64', content }
}
