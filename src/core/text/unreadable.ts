/** Whether a text was decoded from invalid bytes, which became U+FFFD. */
export function isUnreadable(text: string): boolean {
  return text.includes('\uFFFD')
}
