/** Writes a control character as JSON does, so that it is visible and JSON output stays valid. */
export function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** Escapes all control characters but line breaks and tabs. A terminal that prints the text would obey them. */
export function escapeControls(text: string): string {
  return text.replace(/(?![\r\n\t])\p{Cc}/gu, escapeCharacter)
}
