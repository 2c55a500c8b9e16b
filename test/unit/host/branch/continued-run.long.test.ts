import { expect, test } from 'vitest'
import { loadProtocolCode, registerSource } from '../../code/sources.ts'
import { futuresOf, span } from '../run-futures.ts'

test('a Byzantine node goes on lying', async () => {
  const faults = [{ ...span, kind: 'byzantine', behaviour: 'lie' }]
  const [, continued] = await futuresOf({ protocol: 'pbft', nodes: 4, faults })
  expect(continued!.find((event) => event.kind === 'healed')!.effect.messagesTwisted).toBeGreaterThan(0)
})

test.for([
  { where: 'a Map', handler: 'state.seen = new Map()', refusal: null },
  {
    where: 'a class instance',
    top: 'class Seen {}',
    handler: 'state.seen = new Seen()',
    refusal: /n1.*state\.seen/,
  },
  {
    where: 'a module-level variable',
    top: 'let count = 0',
    handler: "ctx.persist('count', ++count)",
    refusal: /n1.*module-level/,
  },
])(
  'a user’s node with data in $where continues only if that can be copied',
  async ({ refusal, ...parts }) => {
    const code = await loadProtocolCode(registerSource(parts))
    const futures = futuresOf({ protocol: 'custom-mine', code, nodes: 1 })
    if (refusal !== null) await expect(futures).rejects.toThrow(refusal)
    else expect((await futures)[1]!.find((event) => event.kind === 'completed')?.outcome).toBe('ok')
  },
)
