/** Vitest's `expect`, which for a locator has Playwright's assertions instead. They wait on the fake clock. */
import { expect as expectValue } from 'vitest'
import { isEnabled, isVisible, nameOf, textOf } from './accessibility.ts'
import { Locator, type TextPattern } from './locator.ts'

type LocatorAssertions = ReturnType<typeof assertionsOn>

export function expect(actual: Locator): LocatorAssertions & { readonly not: LocatorAssertions }
export function expect<T>(actual: T, message?: string): ReturnType<typeof expectValue<T>>
export function expect(actual: unknown, message?: string): unknown {
  if (!(actual instanceof Locator)) return expectValue(actual, message)
  return { ...assertionsOn(actual, false), not: assertionsOn(actual, true) }
}

function assertionsOn(locator: Locator, isNegated: boolean) {
  const becomes = (read: () => unknown, expected: unknown): Promise<void> =>
    locator.page.until(() => {
      const assertion = expectValue(read(), locator.description)
      ;(isNegated ? assertion.not : assertion).toEqual(expected)
    })
  const one = (): HTMLInputElement => locator.element()
  const isShown = (): boolean => locator.count() > 0 && isVisible(one())
  const hasText = (asExpected: typeof whole) => (text: TextPattern | TextPattern[]) =>
    Array.isArray(text)
      ? becomes(() => locator.texts(), text.map(asExpected))
      : becomes(() => textOf(one()), asExpected(text))
  return {
    toHaveText: hasText(whole),
    toContainText: hasText(part),
    toHaveCount: (count: number) => becomes(() => locator.count(), count),
    toHaveValue: (value: TextPattern) => becomes(() => one().value, whole(value)),
    toHaveAttribute: (name: string, value: TextPattern = /^/) =>
      becomes(() => one().getAttribute(name), whole(value)),
    toHaveAccessibleName: (name: TextPattern) => becomes(() => nameOf(one()), whole(name)),
    toBeVisible: () => becomes(isShown, true),
    toBeHidden: () => becomes(isShown, false),
    toBeEnabled: () => becomes(() => isEnabled(one()), true),
    toBeDisabled: () => becomes(() => isEnabled(one()), false),
  }
}

function whole(text: TextPattern): unknown {
  return typeof text === 'string' ? text.replace(/\s+/g, ' ') : expectValue.stringMatching(text)
}

function part(text: TextPattern): unknown {
  return typeof text === 'string' ? expectValue.stringContaining(whole(text) as string) : whole(text)
}
