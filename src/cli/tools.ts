/** The command line's list of tools, and what a tool adds to it. */
import type { Command } from 'commander'
import type { Language } from '../core/text/language.ts'
import type { SeedPool } from '../host/campaigns/campaign.ts'
import { historiesTool } from '../tools/histories/cli/tool.ts'
import { queueTool } from '../tools/queue/cli/tool.ts'
import { systemsTool } from '../tools/systems/cli/tool.ts'
import type { CommandContext, CommandGroup } from './command-context.ts'
import type { HelpGroups } from './command-help.ts'
import type { Terminal } from './output/terminal.ts'

/** A tool's own options on one of the lab's commands. */
export interface CommandVariant {
  readonly addOptions: (command: Command) => void
  /** Runs the command if these options are given, and returns its exit code. Null leaves it to the lab. */
  readonly run: (
    argument: string | undefined,
    command: Command,
    context: CommandContext,
  ) => Promise<number | null>
}

export interface CliTool {
  readonly commands: readonly CommandGroup[]
  readonly help: HelpGroups
  readonly variants?: { readonly [command in 'run' | 'test' | 'init']?: CommandVariant }
  /** Connects to the server of `campaign --queue`. */
  readonly connectQueue?: (
    address: string,
    language: Language,
    terminal: Terminal,
    signal: AbortSignal | undefined,
  ) => Promise<{ readonly pool: SeedPool; close(): void }>
}

export const tools: readonly CliTool[] = [historiesTool, queueTool, systemsTool]

export function variantOf(command: 'run' | 'test' | 'init'): CommandVariant | undefined {
  return tools.map((tool) => tool.variants?.[command]).find(Boolean)
}
