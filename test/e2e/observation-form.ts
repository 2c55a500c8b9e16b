import { expect, type Locator, type Page } from '@playwright/test'

/** The fields of the open observation, for events and numbers alike. */
export function figureFields(page: Page): Locator {
  return page.locator('.figure').locator('input, [data-testid=event-field]')
}

/** Scrolls through the event list as a student would, and clicks the first line with that text, from `fromUs` on. */
export async function chooseEvent(field: Locator, text: string, fromUs = 0): Promise<void> {
  await field.click()
  const feed = field.page().getByTestId('feed')
  await expect(feed.locator('.row').first()).toBeAttached()
  const index = await feed.evaluate(
    async (list, [wanted, fromMs]) => {
      const drawn = async (): Promise<void> => {
        for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
      }
      const slots = (): HTMLElement[] =>
        [...list.querySelectorAll<HTMLElement>('.slot')].filter((slot) => slot.textContent.includes(wanted))
      for (let top = 0; top < list.scrollHeight; top += list.clientHeight + 200) {
        list.scrollTop = top
        await drawn()
        for (const slot of slots()) slot.querySelector<HTMLElement>('[aria-expanded=false]')?.click()
        await drawn()
        const msOf = (slot: HTMLElement): number => Math.round(parseFloat(slot.textContent) * 1000)
        const found = slots().find((slot) => msOf(slot) >= fromMs)
        if (found === undefined) continue
        found.scrollIntoView({ block: 'center' })
        return found.dataset['index']
      }
      throw new Error(`The event list has no line “${wanted}”.`)
    },
    [text, Math.round(fromUs / 1000)] as const,
  )
  await feed.locator(`[data-index="${index}"] .row`).click()
  await expect(field).toContainText(text)
}
