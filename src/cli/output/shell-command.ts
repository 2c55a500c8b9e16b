const shells = ['posix', 'powershell', 'cmd'] as const
export type Shell = (typeof shells)[number]

/**
 * Detects the user's shell. On Windows it is inferred from the variables that Git Bash and cmd.exe set. FAULTLINE_SHELL
 * overrides the result.
 */
export function userShell(platform: string = process.platform, env: NodeJS.ProcessEnv = process.env): Shell {
  const configured = shells.find((shell) => shell === env.FAULTLINE_SHELL)
  if (configured !== undefined) return configured
  if (platform !== 'win32' || env.MSYSTEM !== undefined) return 'posix'
  return env.PROMPT === undefined ? 'powershell' : 'cmd'
}

/** A `faultline` command that passes these arguments unchanged when it is pasted into the shell. */
export function shellCommand(args: readonly string[], shell: Shell = userShell()): string {
  return ['faultline', ...args.map(quoters[shell])].join(' ')
}

/** Arguments to be added to such a command. */
export function shellWords(args: readonly string[]): string {
  return args.map(quoters[userShell()]).join(' ')
}

/**
 * Matches arguments that need no quotes on Windows. Commas and at signs are excluded because they are operators in
 * PowerShell.
 */
const plainOnWindows = /^[\w./\\:=+-]+$/

const quoters: { readonly [shell in Shell]: (word: string) => string } = {
  posix: (word) =>
    /^[\w./][\w.,/:=@%+-]*$|^-[\w-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`,
  powershell(word) {
    if (plainOnWindows.test(word)) return word
    // Double quotes also work in cmd.exe, in case the guess was wrong. PowerShell treats typographic quotes as quotes.
    return /["“”„$`]/.test(word) ? `'${word.replace(/['‘’‚‛]/g, '$&$&')}'` : `"${word}"`
  },
  cmd(word) {
    if (plainOnWindows.test(word)) return word
    // Backslashes are escapes only before a quote. A percent sign can be escaped only outside quotes.
    const escaped = word.replace(/\\+(?=["%]|$)/g, '$&$&').replaceAll('"', '""')
    return escaped
      .split('%')
      .map((part) => `"${part}"`)
      .join('^%')
  },
}
