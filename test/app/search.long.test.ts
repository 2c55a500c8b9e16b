import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { learnerSearches } from './learner-searches.ts'
import { User } from './user.ts'

async function firstFour(app: App, query: string): Promise<string> {
  await app.getByRole('dialog').locator('input').fill(query)
  await app.tick()
  const options = [...document.querySelectorAll('[data-command]')].slice(0, 4)
  return options.map((option) => option.getAttribute('data-command')).join()
}

for (const [column, name] of [
  [0, 'English'],
  [1, '中文'],
] as const)
  test(`In ${name}, four in five searches in a learner’s words have an answer among the first four results`, async ({
    app,
  }) => {
    await (await new User(app).typeInPalette(name)).locator('[data-command^=language]').first().click()
    await app.press('Control+k')
    await firstFour(app, name)
    await app.settle()
    const missed: string[] = []
    for (const search of learnerSearches)
      if (!search[2].test(await firstFour(app, search[column]))) missed.push(search[column])
    expect(missed.length, missed.join('; ')).toBeLessThanOrEqual(learnerSearches.length / 5)
  })

test('Words from the manual’s text select their section, although they were typed before the index was ready', async ({
  app,
}) => {
  const palette = await new User(app).typeInPalette('last digit of Math.log')
  await palette.locator('[data-highlighted][data-command="manual own-protocols-api.the-sandbox"]').click()
  await app.until(() => expect(app.address).toContain('own-protocols-api.the-sandbox'))
})
