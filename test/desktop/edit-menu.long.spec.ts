import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'

test('Edit > Undo, its key and the palette each take back one move, and the menu edits text that is being typed', async ({
  openWindow,
  desktop,
}) => {
  const { app } = await openWindow()
  const bench = new Workbench(app)
  const crashed = bench.nodesWithStatus(t('topology.crashed'))
  async function chooseFromEdit(...keys: string[]) {
    await desktop.press('alt+e')
    await desktop.chooseFromMenu(...keys)
  }
  await bench.startRaftSandbox()
  await bench.leaderId()
  await bench.button('bench.pause').click()
  for (const [index, node] of ['n1', 'n2', 'n3', 'n4'].entries()) {
    await bench.chooseFromNodeMenu(node, 'faults.crash')
    await expect(crashed).toHaveCount(index + 1)
  }
  await desktop.press('ctrl+z')
  await expect(crashed).toHaveCount(3)
  await chooseFromEdit()
  await expect(crashed).toHaveCount(2)
  await bench.command('command.undoMove')
  await expect(crashed).toHaveCount(1)

  await desktop.press('ctrl+k')
  const field = app.getByRole('dialog').locator('input')
  await expect(field).toBeFocused()
  await desktop.type('x')
  await expect(field).toHaveValue('x')
  await chooseFromEdit()
  await expect(field).toHaveValue('')
  await chooseFromEdit('Down')
  await expect(field).toHaveValue('x')
  await app.keyboard.press('Escape')
  await expect(crashed).toHaveCount(1)
})
