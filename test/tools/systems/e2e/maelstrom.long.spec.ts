import { expect, test } from '../../../e2e/app.fixture.ts'
import { axeViolations } from '../../../e2e/axe.ts'
import { expectFewControls } from '../../../e2e/few-controls.ts'
import { t } from '../../../e2e/screen-text.ts'
import { Workbench } from '../../../e2e/workbench.ts'

test(
  'A Maelstrom node is killed and restarted by mouse, and a failing program shows its exit code and stderr',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    const field = (key: string) => app.getByLabel(t(key), { exact: true }).first()

    await bench.choose('start.own', 'processes.title')
    await field('processes.sample').selectOption('lin-kv (JavaScript)')
    await field('processes.program').fill(process.execPath)
    await bench.unfold('node-settings')
    await field('editor.nodes').fill('2')
    await field('editor.nodes').press('Enter')
    await bench.unfold('all-settings')
    await field('editor.duration').fill('600')
    await app.keyboard.press('Tab')
    await app.getByText(t('editor.all'), { exact: true }).click()
    await expectFewControls(app, 'the editor with a Maelstrom program')
    expect(await axeViolations(app)).toEqual([])
    await bench.run()
    await expect(bench.topology.locator('[data-service]')).toContainText('lin-kv')

    await bench.chooseFromNodeMenu('n0', 'faults.crash')
    await expect(bench.nodesWithStatus(t('topology.crashed'))).toHaveCount(1)
    await bench.chooseFromNodeMenu('n0', 'faults.restart')
    await bench.node('n0').click()
    await expect(app.getByTestId('stderr').getByText('n0 is ready')).toHaveCount(2)
    await bench.inspector.getByRole('button', { name: t('app.close') }).click()
    await bench.finish()
    await bench.openDetails()
    await expect(bench.verdictPanel).toContainText('between servers')

    await bench.openSideTab('editor.title')
    await expect(app.getByTestId('command')).toContainText('lin-kv.mjs')
    await field('processes.arguments').fill('-e\nconsole.error("no" + " luck"); process.exitCode = 3')
    await bench.run()
    await expect(bench.verdictPanel.getByRole('alert')).toContainText(/exited with code 3.*no luck/s)
  },
)
