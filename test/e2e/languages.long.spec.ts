import { expect, test } from './app.fixture.ts'
import { uiTexts } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test(
  'The app switches to Chinese at once, and keeps the language after a reload',
  { tag: '@soak' },
  async ({ app }) => {
    await new Workbench(app).choose('app.more', 'app.settings')
    await app.getByLabel('简体中文').check()
    await expect(app.getByRole('heading', { name: '设置' })).toBeVisible()
    await app.getByRole('button', { name: '学习', exact: true }).click()
    await app.getByRole('button', { name: '课程', exact: true }).click()
    await expect(app.locator('[data-lab=leader-dies]')).toContainText('领导者宕机')
    await app.reload()
    await app.getByRole('button', { name: '首页' }).click()
    await expect(app.getByRole('button', { name: '启动实时 Raft 集群' })).toBeEnabled()
    await new Workbench(app).runPreset('leader-dies')
    await expect(app.getByRole('main')).toContainText('当选')
    await new Workbench(app).choose('app.more', 'app.settings', uiTexts('zh-CN'))
    await app.getByLabel('English').check()
    await expect(app.getByRole('heading', { name: 'Settings' })).toBeVisible()
  },
)

test(
  'Text colours have a contrast of at least 4.5:1 in the dark and the light theme',
  { tag: '@soak' },
  async ({ app }) => {
    await new Workbench(app).choose('app.more', 'app.settings')
    for (const theme of ['dark', 'light'] as const) {
      await app.getByLabel(theme).check()
      await expect(app.locator('html')).toHaveAttribute('data-theme', theme)
      const ratios = await app.evaluate(() => {
        const style = getComputedStyle(document.documentElement)
        const channel = (value: number): number =>
          value <= 0.03928 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4
        const luminance = (token: string): number => {
          const hex = style.getPropertyValue(`--${token}`).trim().slice(1)
          const [r, g, b] = [0, 2, 4].map((at) => channel(parseInt(hex.slice(at, at + 2), 16) / 255))
          return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!
        }
        const ratio = (foregroundToken: string, backgroundToken: string): number => {
          const [a, b] = [luminance(foregroundToken), luminance(backgroundToken)].sort((x, y) => y - x)
          return (a! + 0.05) / (b! + 0.05)
        }
        const textTokens = [
          'text',
          'text-soft',
          'accent',
          'fault',
          'ok',
          'violation',
          'unknown',
          'state-down',
          'text-faint',
        ]
        const pairs = textTokens.flatMap((textToken) =>
          ['ground', 'panel', 'raised'].map((background) => [textToken, background] as const),
        )
        const onColour = [
          ['on-accent', 'accent'],
          ['on-leader', 'state-leader'],
          ['violation', 'violation-ground'],
        ] as const
        return [...pairs, ...onColour].map(([a, b]) => ({ pair: `${a} on ${b}`, ratio: ratio(a, b) }))
      })
      expect(ratios.filter(({ ratio }) => ratio < 4.5)).toEqual([])
    }
  },
)
