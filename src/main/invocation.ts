/** Parses the desktop app's command-line arguments. */
export type Invocation =
  | { readonly kind: 'command'; readonly args: readonly string[] }
  | { readonly kind: 'script'; readonly file: string; readonly args: readonly string[] }
  | { readonly kind: 'window'; readonly dataFolder: string | null }

/** A word that is neither a path nor a link, or an option that only the command line has. */
const commandStart = /^([a-z][a-z-]*|--help|-h|--version|-V)$/

/** Precedes a JavaScript file that the app runs in place of Node.js. Only Faultline itself passes it. */
export const scriptSwitch = '--run-script'

/** Reads `process.argv`. Unknown switches before a command belong to Chromium; an AppImage adds `--no-sandbox` there. */
export function invocationOf(argv: readonly string[], isPackaged: boolean): Invocation {
  // An unpackaged Electron takes the folder of the app as its first operand.
  const first = isPackaged ? 1 : argv.findIndex((arg, index) => index > 0 && !arg.startsWith('-')) + 1
  let dataFolder: string | null = null
  for (let index = first; index < argv.length; index++) {
    const arg = argv[index]!
    if (arg === scriptSwitch)
      return { kind: 'script', file: argv[index + 1] ?? '', args: argv.slice(index + 2) }
    if (commandStart.test(arg)) {
      const data = dataFolder === null ? [] : ['--data', dataFolder]
      return { kind: 'command', args: [...data, ...argv.slice(index)] }
    }
    if (arg === '--data') dataFolder = argv[++index] ?? ''
    else if (arg.startsWith('--data=')) dataFolder = arg.slice('--data='.length)
    // The command line reports the missing value.
    if (dataFolder === '') return { kind: 'command', args: ['--data'] }
  }
  return { kind: 'window', dataFolder }
}
