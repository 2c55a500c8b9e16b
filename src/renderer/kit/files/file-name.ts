/** A download's name from a title: letters, digits and hyphens only. */
export function fileName(title: string, extension: string): string {
  return `${title.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}.${extension}`
}

/** Whether it is the name of a JavaScript or TypeScript file. */
export function isSourceName(name: string): boolean {
  return /\.[cm]?[jt]s$/i.test(name)
}
