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
  const content = base64Of(new Uint8Array(await file.arrayBuffer()))
  return { name: file.name, mediaType: '', encoding: 'base64', content }
}

export function base64Of(bytes: Uint8Array): string {
  let text = ''
  const chunk = 0x8000
  for (let i = 0; i < bytes.length; i += chunk) text += String.fromCharCode(...bytes.subarray(i, i + chunk))
  return btoa(text)
}

export function bytesOfBase64(base64: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}
