import '../catalogue.ts'
import { expect, test } from './app.fixture.ts'
import { linkTo } from './preset-link.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test('The lines of the event list neither overlap nor leave gaps when other events take their places', async ({
  app,
}) => {
  const bench = new Workbench(app)
  await bench.openLink(linkTo('leader-dies'))
  await bench.runToEnd()
  await bench.openSideTab('feed.title')
  await bench.button('feed.showFilters').click()
  const filter = app.getByLabel(t('feed.filter'), { exact: true })
  await filter.selectOption('n1')
  // All lines are equally tall, as if they wrapped, so another event does not resize a line.
  await app.evaluate(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('[data-testid=feed] li { height: 60px }')
    document.adoptedStyleSheets = [sheet]
  })
  const gaps = (): Promise<number[]> =>
    bench.feed.getByRole('listitem').evaluateAll((lines) => {
      const boxes = lines.map((line) => line.getBoundingClientRect())
      return [...new Set(boxes.slice(1).map(({ top }, i) => Math.round(Math.abs(top - boxes[i]!.bottom))))]
    })

  for (const label of ['n1', 'n2', 'n3', t('feed.all')]) {
    await filter.selectOption({ label })
    await expect.poll(gaps, label).toEqual([0])
  }
})
