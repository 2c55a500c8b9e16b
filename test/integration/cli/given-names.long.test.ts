import { expect, onTestFinished, test, vi } from 'vitest'
import { faultline, faultlineJson } from '../../bundle.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'

test('runs and compare show the name that a run was given in the app', async () => {
  vi.stubEnv('FAULTLINE_DATA', releasedCopy('25fd7eaf', 'data'))
  onTestFinished(() => void vi.unstubAllEnvs())
  const [id, givenName] = ['20270105-120219-1a47d3', '=1+1 <b>领导者</b> crashes | twice']
  for (const command of [['runs'], ['compare', id, id]]) {
    expect((await faultline(...command)).out).toContain(givenName)
    const { runs } = await faultlineJson<{ runs: object[] }>(...command, '--json')
    expect(runs).toContainEqual(expect.objectContaining({ name: 'Raft sandbox', givenName }))
  }
})
