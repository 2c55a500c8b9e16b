/** The browser features that happy-dom lacks. There is no layout: every element has the size of the window. */
import { vi } from 'vitest'

/** The step of the fake clock, and the time between two animation frames. */
export const tickMs = 50
const [width, height] = [1280, 720]

/** The event list renders only the lines that fit, so it is much taller than they are. */
const heightOf = (element: Element): number => (element.matches('[data-testid=feed]') ? 1_000 : 1) * height

export interface Browser {
  /** Follows a link to this fragment, or enters it in the address bar. */
  visit(hash: string): void
  /** The file dialogs that wait for a choice. */
  readonly dialogs: HTMLInputElement[]
  readonly downloads: { readonly name: string; readonly source: Blob | string }[]
  readonly printed: Blob[]
}

/** Opens a new tab at this fragment. Restoring Vitest's timers, mocks and globals closes it. */
export function fakeBrowser(hash: string): Browser {
  sessionStorage.clear()
  localStorage.clear()
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  })
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) =>
    Number(setTimeout(() => draw(performance.now()), tickMs)),
  )
  vi.stubGlobal('cancelAnimationFrame', clearTimeout)
  vi.stubGlobal('Worker', SilentWorker)
  fakeLayout()
  // KaTeX refuses to work in quirks mode.
  Object.assign(document, { compatMode: 'CSS1Compat' })
  const browser: Browser = { visit: fakeHistory(hash), dialogs: [], downloads: [], printed: [] }
  fakeFiles(browser)
  return browser
}

/** The editor's type checker never answers. */
class SilentWorker extends EventTarget {
  postMessage(): void {}
  terminate(): void {}
}

function fakeLayout(): void {
  const sizes = { Width: () => width, Height: heightOf }
  for (const [name, sizeOf] of Object.entries(sizes))
    for (const box of ['client', 'offset'])
      Object.defineProperty(HTMLElement.prototype, box + name, {
        configurable: true,
        get(this: Element) {
          return sizeOf(this)
        },
      })
  vi.stubGlobal('ResizeObserver', WindowSizeObserver)
}

class WindowSizeObserver {
  readonly #targets = new Set<Element>()
  readonly #notify: (entries: object[]) => void

  constructor(notify: (entries: object[]) => void) {
    this.#notify = notify
  }

  observe(element: Element): void {
    this.#targets.add(element)
    queueMicrotask(() => {
      const entries = [...this.#targets].map((target) => {
        const box = [{ inlineSize: width, blockSize: heightOf(target) }]
        return { target, contentRect: { width, height }, contentBoxSize: box, borderBoxSize: box }
      })
      this.disconnect()
      if (entries.length > 0) this.#notify(entries)
    })
  }

  unobserve(element: Element): void {
    this.#targets.delete(element)
  }

  disconnect(): void {
    this.#targets.clear()
  }
}

/** happy-dom's history cannot be emptied, and a new fragment neither fires `popstate` there nor drops the state. */
function fakeHistory(firstHash: string): Browser['visit'] {
  const show = history.replaceState.bind(history)
  const entries: { state: unknown; url: string }[] = []
  let index = 0
  const announce = (): void => void dispatchEvent(new PopStateEvent('popstate', { state: history.state }))
  vi.spyOn(history, 'replaceState').mockImplementation((state, _, url) => {
    show(state, '', url)
    entries[index] = { state, url: location.href }
  })
  vi.spyOn(history, 'pushState').mockImplementation((...entry) => {
    entries.length = ++index
    history.replaceState(...entry)
  })
  vi.spyOn(history, 'go').mockImplementation((steps = 0) => {
    const entry = entries[index + steps]
    if (entry === undefined) return
    index += steps
    show(entry.state, '', entry.url)
    announce()
  })
  history.replaceState(null, '', `/${firstHash}`)
  return (hash) => {
    history[hash === location.hash ? 'replaceState' : 'pushState'](null, '', `/${hash}`)
    announce()
  }
}

function fakeFiles({ dialogs, downloads, printed }: Browser): void {
  const blobs = new Map<string, Blob>()
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => {
    const address = `blob:${blobs.size}`
    blobs.set(address, blob as Blob)
    return address
  })
  const append = document.body.append.bind(document.body)
  vi.spyOn(document.body, 'append').mockImplementation((...nodes) =>
    nodes[0] instanceof HTMLIFrameElement ? printed.push(blobs.get(nodes[0].src)!) : append(...nodes),
  )
  const { click } = HTMLElement.prototype
  vi.spyOn(HTMLElement.prototype, 'click').mockImplementation(function (this: HTMLElement) {
    if (this instanceof HTMLInputElement && this.type === 'file') dialogs.push(this)
    else if (this instanceof HTMLAnchorElement)
      downloads.push({ name: this.download, source: blobs.get(this.href) ?? this.pathname })
    else click.call(this)
  })
}
