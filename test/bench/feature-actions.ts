/** The actions of which the benchmarks of the window's features are made. */
import { join } from 'node:path'
import type { Locator } from '@playwright/test'
import { t } from '../e2e/screen-text.ts'
import type { Started } from './fresh-window.ts'

type Action = () => Promise<unknown>
/** It is not timed, since Playwright's search for a control runs in the page. */
type Prepare = () => Promise<Action> | Action
/** `shows` selects the result. */
export type Feature = readonly [name: string, prepare: Prepare, shows: string]

export const id = (name: string): string => `[data-testid=${name}]`
export const notice = `[aria-label="${t('app.notices')}"] li`
export const after = (step: Action, prepare: Prepare) => () => step().then(prepare)

/** `folder` has the files that are opened. */
export function actionsIn({ page, drop }: Pick<Started, 'page' | 'drop'>, folder: string) {
  // A search by name reads the `labels` of every button in its scope. Each is a live list, which slows all later changes of the page.
  const dismissNotices = (): Promise<void> =>
    page
      .locator(notice)
      .getByRole('button', { name: t('app.dismiss'), exact: true })
      .evaluateAll((all: HTMLElement[]) => all.forEach((one) => one.click()))
  return {
    follow: (hash: string) => () => () => page.evaluate((to) => void (location.hash = to), hash),
    open: (names: readonly string[]) => () => () => drop(names.map((name) => join(folder, name))),
    press: (key: string) => () => () => page.keyboard.press(key),
    click: (control: Locator) => async () => {
      await dismissNotices()
      const element = await control.first().elementHandle()
      return () => element.evaluate((target: HTMLElement) => target.click())
    },
    type: (field: Locator, text: string) => async () => {
      await field.first().selectText()
      return () => page.keyboard.insertText(text)
    },
  }
}
