import { words } from '../../../src/main/words.ts'

/** The labels that lead to About and Quit. macOS has both in the application menu. */
export function menuPaths(
  language: keyof typeof words,
  isMac = process.platform === 'darwin',
): Record<'about' | 'quit', string[]> {
  const { help, about, file, quit } = words[language]
  return { about: [isMac ? 'Faultline' : help, about], quit: [isMac ? 'Faultline' : file, quit] }
}
