import { writeOutput } from '../../platform/node/exit.ts'

/** A command's output streams: one for its result, and one for progress. */
export interface Terminal {
  /** Writes the result to standard output. */
  out(text: string): void
  /** Writes progress or a problem to standard error. */
  err(text: string): void
  /** Whether `err` may rewrite its line. */
  readonly isInteractive: boolean
}

/**
 * The streams passed to `runCommandLine`. `tell` writes to standard error; the compatibility tests depend on that name.
 */
export type RawTerminal = Omit<Terminal, 'err'> & { readonly tell: Terminal['err'] }

export const processTerminal: RawTerminal = {
  out: writeOutput,
  tell: (text) => void process.stderr.write(text),
  isInteractive: process.stderr.isTTY === true,
}

export function printJson(terminal: Terminal, value: unknown): void {
  terminal.out(`${JSON.stringify(value, null, 2)}\n`)
}
