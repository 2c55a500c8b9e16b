import { fileURLToPath } from 'node:url'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test.use({ adapter: fileURLToPath(new URL('../../resources/systems/http/http.ts', import.meta.url)) })

test(
  'A real system shows its roles, a node is killed by mouse and shows its log, and the result says what was not tested',
  { tag: ['@node', '@soak'] },
  async ({ app }) => {
    const bench = new Workbench(app)
    const field = (key: string) => app.getByLabel(t(key), { exact: true }).first()

    await bench.button('app.workbench').click()
    await bench.openSideTab('editor.title')
    await field('editor.system').selectOption('system')
    await expect(app.getByTestId('adapter')).toContainText('http.ts')
    await expect(app.getByLabel('reads', { exact: true })).toHaveValue('primary')
    await field('editor.duration').fill('600')
    await app.keyboard.press('Tab')
    await bench.run()
    await expect(bench.nodesWithStatus(t('system.role.leader'))).toHaveAttribute('data-node', 'n1')

    await bench.chooseFromNodeMenu('n2', 'faults.crash')
    await expect(bench.nodesWithStatus(t('topology.crashed'))).toHaveCount(1)
    await bench.chooseFromNodeMenu('n2', 'faults.restart')
    await bench.node('n2').click()
    await expect(app.getByTestId('stderr').getByText('replica started')).toHaveCount(2)
    await bench.inspector.getByRole('button', { name: t('app.close') }).click()
    await bench.finish()
    await expect(app.getByTestId('untested')).toContainText('Not tested: pauses, partitions, power loss')
  },
)
