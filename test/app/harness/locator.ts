/** Finds elements and acts on them, with the names and meanings of Playwright's locators. */
import { elementsWithRole, isEnabled, isVisible, labelOf, nameOf, textOf } from './accessibility.ts'

export type TextPattern = string | RegExp

export interface Page {
  /** Lets responses arrive and time pass until `check` no longer throws, and returns its result. */
  until<T>(check: () => T): Promise<T>
  tick(ms?: number): Promise<void>
  visit(hash: string): void
}

const bubbling = { bubbles: true, cancelable: true }
/** Every box lies at the origin, where a click would grab the splitter between two panes. */
const mouse = { ...bubbling, pointerType: 'mouse', detail: 1, clientX: 100, clientY: 100 }

export class Locator {
  readonly page: Page
  readonly description: string
  /** The elements that match now. */
  readonly elements: () => Element[]

  constructor(page: Page, description = 'page', elements = (): Element[] => [document.body]) {
    this.page = page
    this.description = description
    this.elements = elements
  }

  locator(selector: string): Locator {
    return this.#within(selector, (root) => [...root.querySelectorAll(selector)])
  }

  getByTestId(id: string): Locator {
    return this.locator(`[data-testid="${id}"]`)
  }

  getByRole(role: string, { name, exact }: { name?: TextPattern; exact?: boolean } = {}): Locator {
    const isNamed = (element: Element): boolean => name === undefined || matches(nameOf(element), name, exact)
    return this.#within(`${role} ${name ?? ''}`, (root) =>
      elementsWithRole(root, role).filter(isNamed).filter(isVisible),
    )
  }

  getByLabel(label: TextPattern, { exact = false } = {}): Locator {
    return this.#within(`label ${label}`, (root) =>
      [...root.querySelectorAll('input, select, textarea, [aria-label], [aria-labelledby]')].filter(
        (element) => matches(labelOf(element), label, exact),
      ),
    )
  }

  /** The innermost elements with this text. */
  getByText(text: TextPattern, { exact = false } = {}): Locator {
    const find = (element: Element): Element[] => {
      if (typeof text === 'string' && !matches(textOf(element), text)) return []
      const inner = [...element.children].flatMap(find)
      return inner.length === 0 && matches(textOf(element), text, exact) ? [element] : inner
    }
    return this.#within(`text ${text}`, find)
  }

  filter({
    hasText = '',
    hasNotText = /(?!)/,
  }: {
    hasText?: TextPattern
    hasNotText?: TextPattern
  }): Locator {
    return this.#within(`with ${hasText}`, (element) =>
      matches(textOf(element), hasText) && !matches(textOf(element), hasNotText) ? [element] : [],
    )
  }

  or(other: Locator): Locator {
    const both = (): Element[] => [...new Set([...this.elements(), ...other.elements()])]
    return new Locator(this.page, `${this.description} or ${other.description}`, both)
  }

  nth(index: number): Locator {
    return new Locator(this.page, `${this.description} #${index}`, () =>
      this.elements().slice(index).slice(0, 1),
    )
  }

  first(): Locator {
    return this.nth(0)
  }

  last(): Locator {
    return this.nth(-1)
  }

  all(): Locator[] {
    return this.elements().map((_, index) => this.nth(index))
  }

  count(): number {
    return this.elements().length
  }

  texts(): string[] {
    return this.elements().map(textOf)
  }

  /** Throws unless exactly one element matches now. */
  element(): HTMLInputElement {
    const found = this.elements()
    if (found.length !== 1) throw new Error(`${found.length} elements match: ${this.description}`)
    return found[0] as HTMLInputElement
  }

  textContent(): Promise<string> {
    return this.page.until(() => textOf(this.element()))
  }

  getAttribute(name: string): Promise<string | null> {
    return this.page.until(() => this.element().getAttribute(name))
  }

  click({ button = 'left' }: { button?: 'left' | 'right' } = {}): Promise<void> {
    return this.#act((element) => {
      const options = { ...mouse, button: button === 'left' ? 0 : 2 }
      const fire = (type: string): boolean => element.dispatchEvent(new PointerEvent(type, options))
      if (fire('pointerdown') && fire('mousedown')) element.focus()
      if (button === 'right') return void fire('contextmenu')
      const followLink = (event: Event): void => {
        const address = element.closest('a')?.getAttribute('href')
        if (!address || event.defaultPrevented) return
        event.preventDefault()
        if (address.startsWith('#')) this.page.visit(address)
      }
      document.addEventListener('click', followLink)
      for (const type of ['pointerup', 'mouseup', 'click']) fire(type)
      document.removeEventListener('click', followLink)
    })
  }

  async check(): Promise<void> {
    if (!(await this.page.until(() => this.element().checked))) await this.click()
  }

  /** Types a value. A text field commits it when it loses the focus. The user then pauses, by default for a tick. */
  fill(value: string, { pauseMs }: { pauseMs?: number } = {}): Promise<void> {
    return this.#act((field) => {
      const commit = (): void => void field.dispatchEvent(new Event('change', bubbling))
      field.focus()
      field.value = value
      field.dispatchEvent(new Event('input', bubbling))
      if (field.type === 'range') commit()
      else field.addEventListener('blur', commit, { once: true, capture: true })
    }, pauseMs)
  }

  /** Inserts a text into a code editor. */
  paste(text: string): Promise<void> {
    const clipboardData = { getData: () => text }
    return this.#act((editor) =>
      editor.dispatchEvent(Object.assign(new Event('paste', bubbling), { clipboardData })),
    )
  }

  /** Chooses the option with this value or text. */
  selectOption(wanted: string): Promise<void> {
    return this.#act((select) => {
      const option = [...select.querySelectorAll('option')].find((one) =>
        [one.value, textOf(one)].includes(wanted),
      )
      if (option === undefined) throw new Error(`No option is ${wanted}: ${this.description}`)
      select.value = option.value
      for (const type of ['input', 'change']) select.dispatchEvent(new Event(type, bubbling))
    })
  }

  /** Sends a key, such as `Control+k`, to the app's handlers. Tab only leaves a field, and Enter submits its form. */
  press(keys: string): Promise<void> {
    return this.#act((element) => {
      const key = keys.split('+').at(-1)!
      const modifiers = { ctrlKey: keys.includes('Control+'), shiftKey: keys.includes('Shift+') }
      if (!element.dispatchEvent(new KeyboardEvent('keydown', { ...bubbling, key, ...modifiers }))) return
      if (key === 'Tab') element.blur()
      if (key === 'Enter') element.form?.requestSubmit()
    })
  }

  async #act(action: (element: HTMLInputElement) => void, pauseMs?: number): Promise<void> {
    const target = await this.page.until(() => {
      const element = this.element()
      if (!isVisible(element) || !isEnabled(element))
        throw new Error(`Hidden or disabled: ${this.description}`)
      return element
    })
    action(target)
    await this.page.tick(pauseMs)
  }

  #within(step: string, find: (root: Element) => Element[]): Locator {
    return new Locator(this.page, `${this.description} > ${step}`, () => [
      ...new Set(this.elements().flatMap(find)),
    ])
  }
}

function matches(text: string, pattern: TextPattern, isExact = false): boolean {
  if (typeof pattern !== 'string') return pattern.test(text)
  const wanted = pattern.replace(/\s+/g, ' ')
  return isExact ? text === wanted : text.toLowerCase().includes(wanted.toLowerCase())
}
