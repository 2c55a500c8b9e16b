import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { t } from '../e2e/screen-text.ts'
import { expect, test } from './desktop.fixture.ts'
import { sampleFile } from './sample-files.ts'

test('The window zooms, finds text, follows the theme, and returns to its place with its recent runs', async ({
  desktop,
  home,
  openWindow,
}) => {
  const { app, exitCode } = await openWindow(sampleFile(home, 'run'))
  await expect(app.getByTestId('story-head')).toBeVisible()
  expect(await desktop.run('xprop', '-id', await desktop.window(), '32c', '_NET_WM_ICON')).toMatch(
    /= 128, 128,/,
  )
  /** The green of a pixel in the empty part of the menu bar, from a dump of the window. */
  async function menuBrightness(): Promise<number> {
    await desktop.run('xwd', '-silent', '-id', await desktop.window(), '-out', join(home, 'window.xwd'))
    const dump = readFileSync(join(home, 'window.xwd'))
    const [headerBytes, pixelBits, lineBytes, colourCount] = [0, 44, 48, 76].map((at) =>
      dump.readUInt32BE(at),
    )
    return dump[headerBytes! + 12 * colourCount! + 10 * lineBytes! + (800 * pixelBits!) / 8 + 1]!
  }
  await test.step('find', async () => {
    await desktop.press('F1')
    await expect(app).toHaveURL(/manual/)
    await expect(app.getByRole('main')).toContainText('cluster')
    await desktop.press('ctrl+f')
    await expect(app.getByLabel(t('app.find'))).toBeFocused()
    await desktop.type('CLUSTER')
    const count = (await app.getByRole('main').innerText()).match(/cluster/gi)!.length
    const status = app.getByRole('search').getByRole('status')
    await expect(status).toHaveText(`1 of ${count}`)
    await desktop.press('shift+Return')
    await expect(status).toHaveText(`${count} of ${count}`)
    await desktop.type('(')
    await expect(status).toHaveText('No match')
    await desktop.press('Escape')
    await expect(status).toHaveCount(0)
  })
  await test.step('zoom', async () => {
    for (const [key, factor] of [
      ['minus', 0.9],
      ['equal', 1],
      ['plus', 1.1],
      ['KP_Add', 1.25],
      ['0', 1],
    ] as const) {
      await desktop.press(`ctrl+${key}`)
      await expect.poll(() => app.evaluate(() => devicePixelRatio)).toBeCloseTo(factor)
    }
  })
  await test.step('theme', async () => {
    await expect.poll(menuBrightness).toBeGreaterThan(200)
    // The query answers for the native theme. On Linux, the menus follow at the next start.
    const isDark = () => app.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)
    expect(await isDark()).toBe(false)
    await desktop.press('ctrl+k')
    await app.locator('[data-command=dark]').click()
    await expect.poll(isDark).toBe(true)
  })
  const place = { x: 120, y: 90, width: 1200, height: 760 }
  await desktop.place(place)
  await expect.poll(() => app.evaluate(() => innerWidth)).toBe(place.width)
  await desktop.closeWindow()
  expect(await exitCode).toBe(0)

  const again = await openWindow()
  expect(await desktop.geometry()).toEqual(place)
  await expect.poll(menuBrightness).toBeLessThan(100)
  await expect(again.app.getByRole('main')).toContainText('Raft, leader crash')
  // Requests are answered in order, so the menu has the run after this one.
  await again.app.evaluate("window.lab.request('about.get', '[]')")
  await desktop.press('alt+f')
  await desktop.chooseFromMenu('Down', 'Down', 'Right')
  await expect(again.app.getByTestId('story-head')).toBeVisible()
})

test.describe('At 125 % on 1366 × 768', () => {
  test.use({ screenSize: { width: 1366, height: 768 } })

  test('the whole window is on the screen, although it was last on another', async ({
    desktop,
    program,
    openWindow,
  }) => {
    mkdirSync(join(program.dataFolder, 'window'))
    const place = { x: 2000, y: 100, width: 1440, height: 900, isMaximized: false }
    writeFileSync(join(program.dataFolder, 'window/place.json'), JSON.stringify(place))
    await openWindow('--force-device-scale-factor=1.25')
    const { x, y, width, height } = await desktop.geometry()
    expect([x, x + width, y + height]).toEqual([0, 1366, 768])
    expect(y).toBeGreaterThan(0)
  })
})
