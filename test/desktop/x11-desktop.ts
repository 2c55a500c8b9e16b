import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import { handOver } from './ordinary-user.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** In the screen's pixels, with the menu bar but without the window manager's frame. */
export interface Geometry extends Size {
  readonly x: number
  readonly y: number
}

const polling = { intervals: [50] }

/** An X server with a window manager, for one test. It reaches what lies outside the page: dialogs, menus and keys. */
export class X11Desktop {
  readonly #home: string
  readonly #server: ChildProcess
  readonly display: string

  private constructor(home: string, server: ChildProcess, display: string) {
    this.#home = home
    this.#server = server
    this.display = display
  }

  static async start(home: string, { width, height }: Size): Promise<X11Desktop> {
    // Only the abstract socket is left, which leaves no file behind.
    const args = `-displayfd 1 -nolisten unix -noreset -screen 0 ${width}x${height}x24`.split(' ')
    const server = spawn('Xvfb', args, { stdio: ['ignore', 'pipe', 'ignore'] })
    const [number] = (await once(server.stdout, 'data')) as [Buffer]
    const desktop = new X11Desktop(home, server, `:${Number(number)}`)
    const manager = spawn('openbox', ['--startup', 'echo ready'], {
      env: desktop.#env,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    await once(manager.stdout, 'data')
    return desktop
  }

  /** The server's clients end with it. */
  async stop(): Promise<void> {
    if (this.#server.kill()) await once(this.#server, 'exit')
  }

  /** Runs an X client, such as `xprop`, and returns its output. */
  async run(program: string, ...args: string[]): Promise<string> {
    return (await promisify(execFile)(program, args, { env: this.#env, maxBuffer: 2 ** 24 })).stdout.trim()
  }

  /** Presses keys in turn, by xdotool's names: `ctrl+o`, `ctrl+equal`, `Return`. */
  async press(...keys: string[]): Promise<void> {
    await this.run('xdotool', 'key', ...keys)
  }

  async type(text: string): Promise<void> {
    await this.run('xdotool', 'type', '--', text)
  }

  clipboardText(): Promise<string> {
    return this.run('xclip', '-selection', 'clipboard', '-out')
  }

  /** The ids of the windows and dialogs, oldest first. */
  async windows(): Promise<string[]> {
    return (await this.run('xprop', '-root', '_NET_CLIENT_LIST')).match(/0x\w+/g) ?? []
  }

  /** The id of the app's window. */
  async window(): Promise<string> {
    await expect.poll(() => this.windows(), polling).not.toEqual([])
    return (await this.windows())[0]!
  }

  async geometry(): Promise<Geometry> {
    const text = await this.run('xwininfo', '-id', await this.window())
    const field = (name: string): number => Number(new RegExp(`${name}: +(\\S+)`).exec(text)![1])
    const [x, y] = [field('Absolute upper-left X'), field('Absolute upper-left Y')]
    return { x, y, width: field('Width'), height: field('Height') }
  }

  /** Asks the window manager to move and resize the window. */
  async place({ x, y, width, height }: Geometry): Promise<void> {
    // Gravity 10 leaves the frame out.
    await this.run('wmctrl', '-ir', await this.window(), '-e', `10,${x},${y},${width},${height}`)
  }

  async maximize(): Promise<void> {
    await this.run('wmctrl', '-ir', await this.window(), '-b', 'add,maximized_vert,maximized_horz')
  }

  /** Presses the close button of the window. */
  async closeWindow(): Promise<void> {
    await this.run('wmctrl', '-ic', await this.window())
  }

  /** Waits until a menu is open, moves to an entry with these keys, and chooses it. */
  async chooseFromMenu(...keys: string[]): Promise<void> {
    await expect(async () => {
      const visible = await this.run('xdotool', 'search', '--onlyvisible', '--maxdepth', '1', '--name', '')
      const types = visible.split('\n').map((id) => this.run('xprop', '-id', id, '_NET_WM_WINDOW_TYPE'))
      expect((await Promise.all(types)).join()).toContain('MENU')
    }, 'a menu is open').toPass(polling)
    await this.press(...keys, 'Return')
  }

  /** Waits until a dialog other than `except` has the focus, and returns its id. */
  async dialog(except?: string): Promise<string> {
    let id = ''
    await expect(async () => {
      id = `0x${Number(await this.run('xdotool', 'getactivewindow')).toString(16)}`
      expect(id).not.toBe(except)
      expect(await this.run('xprop', '-id', id, '_NET_WM_WINDOW_TYPE')).toContain('DIALOG')
    }, 'a dialog has the focus').toPass(polling)
    return id
  }

  /** Presses keys in the next dialog, and waits until it has closed. */
  async answer(...keys: string[]): Promise<void> {
    const id = await this.dialog()
    await this.press(...keys)
    await this.#closed(id)
  }

  cancel(): Promise<void> {
    return this.answer('Escape')
  }

  /** Answers the save dialog. With `replace`, it must ask whether to replace the file, and is told to. */
  async save(path: string, { replace = false } = {}): Promise<void> {
    const id = await this.dialog()
    await this.#enter(path)
    // Enter does not save in GTK's dialog.
    await this.press('alt+s')
    if (replace) {
      await this.dialog(id)
      await this.press('alt+r')
    }
    await this.#closed(id)
  }

  /** Answers the open dialog. */
  async open(path: string): Promise<void> {
    const id = await this.dialog()
    await this.press('ctrl+l')
    await this.#enter(path)
    await this.press('alt+o')
    await this.#closed(id)
  }

  get #env(): NodeJS.ProcessEnv {
    return { ...process.env, DISPLAY: this.display, LC_ALL: 'C.UTF-8' }
  }

  /** The path is pasted, because GTK would complete a typed one. */
  async #enter(path: string): Promise<void> {
    handOver(this.#home)
    await this.#copy(path)
    await this.press('ctrl+a', 'ctrl+v')
    // Pasting is asynchronous, and the field can be read only through its selection.
    await expect(async () => {
      await this.press('ctrl+a')
      expect(await this.run('xclip', '-out')).toBe(path)
    }).toPass(polling)
  }

  async #copy(text: string): Promise<void> {
    const args = ['-selection', 'clipboard']
    const owner = spawn('xclip', args, { env: this.#env, stdio: ['pipe', 'ignore', 'ignore'] })
    owner.stdin.end(text)
    await once(owner, 'exit')
    await expect(async () => expect(await this.clipboardText()).toBe(text)).toPass(polling)
  }

  async #closed(id: string): Promise<void> {
    await expect.poll(() => this.windows(), { ...polling, message: 'the dialog closes' }).not.toContain(id)
  }
}
