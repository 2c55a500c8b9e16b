import { historyChannels } from '../tools/histories/contract/channels.ts'
import { systemChannels } from '../tools/systems/contract/channels.ts'

/** The contract's list of tools: the requests that they add. */
export const toolChannels = { ...historyChannels, ...systemChannels }
