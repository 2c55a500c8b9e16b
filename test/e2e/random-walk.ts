/** A seeded random walk over the controls in sight. The seed fixes the choices, but not the app's timing. */
import type { Page } from '@playwright/test'
import { prng, type Prng } from '../../src/core/base/prng.ts'

/** Controls that start programs or print, take minutes, or change the language in which this list is written. */
const avoided =
  /etcd|maelstrom|your system|adapter|program|endpoint|folder|watch|pdf|puzzle|course|passed|^continue:|measure|save and test|histories|简体中文/i
const sizes = [
  { width: 911, height: 512 },
  { width: 1280, height: 720 },
  { width: 1366, height: 768 },
]
const texts = ['3', '5', '2', '7', '1', '0', '-1', '', 'raft']
const keys = ['Escape', 'Escape', 'Space', '[', ']', 'h', 'c', '1', 'End', 'Home', 'Control+z']

interface Control {
  readonly name: string
  readonly kind: 'select' | 'field' | 'area' | 'button'
  /** The values of a select. */
  readonly options: readonly string[]
  readonly box: { readonly x: number; readonly y: number; readonly width: number; readonly height: number }
}

/** Runs in the page. Marks each control with its index. */
function controlsInSight(avoidedSource: string): Control[] {
  const isAvoided = (text: string): boolean => new RegExp(avoidedSource, 'i').test(text)
  const areas = 'canvas, [data-testid=chart]'
  const found: Control[] = []
  for (const element of document.querySelectorAll<HTMLElement>('[data-walk]')) delete element.dataset.walk
  const all = `button, summary, select, input, [role=button], [role=menuitem], [role=option], ${areas}`
  for (const element of document.querySelectorAll<HTMLInputElement>(all)) {
    const { x, y, width, height } = element.getBoundingClientRect()
    const onTop = document.elementFromPoint(x + width / 2, y + height / 2)
    const isUsable = !element.disabled && element.ariaDisabled !== 'true' && element.type !== 'file'
    if (!isUsable || width < 2 || !element.contains(onTop) || element.closest('a') !== null) continue
    const name =
      element.ariaLabel || element.labels?.[0]?.textContent || element.textContent || element.tagName
    if (isAvoided(element.matches('select') ? (element.ariaLabel ?? '') : name)) continue
    const options = [...element.querySelectorAll('option')].filter(
      (one) => !one.disabled && !isAvoided(one.text),
    )
    let kind: Control['kind'] = element.matches(areas) ? 'area' : 'button'
    if (options.length > 0) kind = 'select'
    else if (element.matches('input') && ['text', 'number', 'search'].includes(element.type)) kind = 'field'
    element.dataset.walk = String(found.length)
    found.push({
      name: name.trim().replace(/\s+/g, ' ').slice(0, 40),
      kind,
      options: options.map(({ value }) => value),
      box: { x, y, width, height },
    })
  }
  return found
}

/** Runs in the page. */
function problemsInSight(): string[] {
  const errors = [...document.querySelectorAll('.notice.problem .text')].map(({ textContent }) => textContent)
  const showsSource = document.querySelector('.cm-editor, article') !== null
  const text = showsSource ? '' : (document.querySelector<HTMLElement>('.app')?.innerText ?? '')
  const unformatted = /.{0,30}(\bNaN\b|\bundefined\b|\[object ).{0,30}/.exec(text) ?? []
  const overflows = document.documentElement.scrollWidth > innerWidth + 1
  return [...errors, ...unformatted.slice(0, 1), ...(overflows ? ['The page scrolls sideways.'] : [])]
}

export interface Walk {
  readonly actions: readonly string[]
  /** Each error notice, unformatted value and overflow, with the index of the action after which it appeared. */
  readonly problems: readonly { readonly text: string; readonly after: number }[]
}

export async function randomWalk(page: Page, seed: number, count: number): Promise<Walk> {
  const walker = new Walker(page, prng(seed, 'walk'))
  const actions: string[] = []
  const problems: Walk['problems'][number][] = []
  let shown: string[] = []
  while (actions.length < count) {
    actions.push(await walker.act())
    await page.evaluate(() => new Promise(requestAnimationFrame))
    const before = shown
    shown = await page.evaluate(problemsInSight)
    for (const text of shown) if (!before.includes(text)) problems.push({ text, after: actions.length - 1 })
  }
  return { actions, problems }
}

class Walker {
  readonly #page: Page
  readonly #random: Prng
  /** How often each control was used, by its name without numbers. */
  readonly #uses = new Map<string, number>()

  constructor(page: Page, random: Prng) {
    this.#page = page
    this.#random = random
  }

  /** Returns a description of the action. */
  async act(): Promise<string> {
    const [page, random] = [this.#page, this.#random]
    const controls = await page.evaluate(controlsInSight, avoided.source)
    const roll = random.unit()
    if (roll < 0.005) {
      await page.reload()
      await page.locator('main').getByText(/\S/).filter({ visible: true }).first().waitFor()
      return 'reload'
    }
    if (roll < 0.025) {
      // The Navigation API knows only the app's own entries, so Back never leaves it.
      const step = random.pick(['Back', 'Back', 'Forward'])
      await page.evaluate(`navigation.canGo${step} && history.${step.toLowerCase()}()`)
      return step
    }
    if (roll < 0.035) return page.setViewportSize(random.pick(sizes)).then(() => 'resize')
    if (roll < 0.06) return page.mouse.wheel(0, random.pick([400, -400])).then(() => 'wheel')
    if (roll < 0.13 || controls.length === 0) {
      const key = random.pick(keys)
      return page.keyboard.press(key).then(() => `press ${key}`)
    }
    const workbench = controls.find(({ name }) => name === 'Workbench')
    const control = roll < 0.22 && workbench !== undefined ? workbench : this.#rarelyUsed(controls)
    return this.#use(control, controls.indexOf(control))
  }

  #rarelyUsed(controls: readonly Control[]): Control {
    const nameOf = ({ name }: Control): string => name.replace(/\d+/g, '').slice(0, 12)
    const usesOf = (control: Control): number => this.#uses.get(nameOf(control)) ?? 0
    const [control] = [0, 1, 2].map(() => this.#random.pick(controls)).sort((a, b) => usesOf(a) - usesOf(b))
    this.#uses.set(nameOf(control!), usesOf(control!) + 1)
    return control!
  }

  async #use({ name, kind, options, box }: Control, index: number): Promise<string> {
    const [page, random] = [this.#page, this.#random]
    if (kind === 'select' || kind === 'field') {
      const value = random.pick(kind === 'select' ? options : texts)
      // The control may have gone since it was listed, which a locator would wait out.
      await page.locator(`[data-walk="${index}"]`).evaluateAll((elements: HTMLInputElement[], entered) => {
        for (const element of elements) {
          element.focus()
          element.value = entered
          for (const type of ['input', 'change']) element.dispatchEvent(new Event(type, { bubbles: true }))
          element.blur()
        }
      }, value)
      return `set ${name} to ${value}`
    }
    const point = (): [number, number] =>
      kind === 'area'
        ? [box.x + box.width * random.unit(), box.y + box.height * random.unit()]
        : [box.x + box.width / 2, box.y + box.height / 2]
    if (kind === 'area' && random.chance(0.5)) {
      await page.mouse.move(...point())
      await page.mouse.down()
      await page.mouse.move(...point(), { steps: 3 })
      await page.mouse.up()
      return `drag on ${name}`
    }
    const clickCount = random.chance(0.08) ? 2 : 1
    await page.mouse.click(...point(), { clickCount })
    return `${clickCount === 2 ? 'double-click' : 'click'} ${name}`
  }
}
