import { readFileSync } from 'node:fs'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test(
  'The transport carries commands, frames, a download, an upload and an error, and a run outlasts a reload',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    await bench.setUp()
    await bench.run()
    await bench.leaderId()
    await bench.finish()
    await bench.open('app.runs')
    await app.reload()
    const rows = app.locator('tr[data-run]')
    await rows.getByRole('checkbox').check()
    const download = app.waitForEvent('download')
    await app.getByRole('button', { name: t('runs.export') }).click()
    await app.getByRole('menuitem', { name: t('format.file') }).click()
    const file = readFileSync(await (await download).path())
    await bench.button('runs.deleteSelected').click()
    await expect(rows).toHaveCount(0)

    const upload = async (name: string, buffer: Buffer): Promise<void> => {
      const chooser = app.waitForEvent('filechooser')
      await bench.button('runs.import').click()
      await (await chooser).setFiles({ name, buffer, mimeType: 'application/octet-stream' })
    }
    await upload('torn.faultline', file.subarray(0, file.length / 2))
    await expect(app.getByRole('list', { name: t('app.notices') })).toContainText('torn.faultline')
    await upload('whole.faultline', file)
    await expect(rows).toHaveCount(1)
  },
)
