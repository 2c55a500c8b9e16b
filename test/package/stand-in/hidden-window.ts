import { ipcRequestChannel } from '../../../src/contract/bridge.ts'
import type { Channel } from '../../../src/contract/channels.ts'
import type { WindowChannel } from '../../../src/contract/window-channels.ts'
import { startProgram, type Program, type ScreenCalls } from './program.ts'

interface HiddenOptions {
  readonly appPath: string
  readonly dataFolder: string
  readonly args?: readonly string[]
  readonly env?: NodeJS.ProcessEnv
  /** Called when the page loads. */
  readonly load?: () => Promise<void>
  /** Answers a message box, which is otherwise dismissed at once. */
  readonly answer?: ScreenCalls['say']
}

/** Runs the app on the stand-in. */
export class HiddenWindow {
  readonly #program: Program
  /** The screen's events in order: `show`, the texts of message boxes, and the URLs opened in the browser. */
  readonly events: string[] = []
  #onEvent: () => void = () => undefined

  constructor({ appPath, dataFolder, args = [], env, load = async () => undefined, answer }: HiddenOptions) {
    const screen: ScreenCalls = {
      load,
      show: () => this.#record('show'),
      say: (text, buttons) => {
        this.#record(text)
        return answer?.(text, buttons)
      },
      outside: (url) => this.#record(url),
    }
    this.#program = startProgram(screen, appPath, args, {
      ...process.env,
      FAULTLINE_DATA: dataFolder,
      ...env,
    })
  }

  get program(): Program['call'] {
    return this.#program.call
  }

  get exitCode(): Program['exitCode'] {
    return this.#program.exitCode
  }

  /** Calls the app's API as its page does. */
  async request(channel: Channel | WindowChannel, ...parameters: readonly unknown[]) {
    const answer = await this.program('invoke', ipcRequestChannel, [channel, JSON.stringify(parameters)])
    const { value, error } = JSON.parse(answer as string) as { value?: unknown; error?: string }
    if (error !== undefined) throw new Error(error)
    return value
  }

  /** Waits until `count` screen events have been recorded. */
  async until(count: number): Promise<readonly string[]> {
    while (this.events.length < count) await new Promise<void>((resolve) => (this.#onEvent = resolve))
    return this.events
  }

  async close(): Promise<number | null> {
    // The program may be gone before it answers.
    void this.program('close').catch(() => undefined)
    return this.exitCode
  }

  #record(event: string): void {
    this.events.push(event)
    this.#onEvent()
  }
}
