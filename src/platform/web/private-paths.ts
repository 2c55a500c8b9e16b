/** The web edition sees no paths of the machine. */
export function redactPaths(text: string): string {
  return text
}
