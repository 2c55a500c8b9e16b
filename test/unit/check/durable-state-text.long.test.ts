import { expect, test } from 'vitest'
import { stormSetup } from '../../../src/core/campaign/storm.ts'
import { emptyDisk } from '../../../src/core/model/durable.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { textFor, type CatalogueText } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'

function violation(missing: CatalogueText | string, language: 'en' | 'zh-CN'): string {
  const values = { node: 'n1', message: 'M', to: 'n2', time: '1.000000 s', rule: 'R', missing }
  return formatText(textFor('durable-before-send.violated', values), language)
}

test.each(protocols)('The state that $id would miss on an empty disk is translated', (protocol) => {
  const missing = new Set<CatalogueText | null>()
  const simulation = new Simulation({ ...stormSetup(protocol, 3), faults: [] }, (event) => {
    if (event.kind !== 'sent' || !/^n\d/.test(event.from)) return
    for (const rule of protocol.durability)
      if (rule.message === event.message.type)
        missing.add(rule.missing(event.message, emptyDisk(protocol.tables), event.from, event.to))
  })
  while (simulation.nowUs < 1_200_000 && simulation.step());
  for (const text of missing) {
    if (text === null) continue
    const english = formatText(text, 'en')
    expect(english).not.toMatch(/durable-state|undefined/)
    expect(violation(text, 'en')).toContain(`: ${english} (`)
    expect(violation(text, 'zh-CN')).not.toContain(english)
  }
})

test('A description of missing state keeps its values in Chinese, and one that an earlier release stored stays as written', () => {
  expect(violation(textFor('durable-state.log', { a: 12 }), 'zh-CN')).toContain('索引 12 及之前的日志条目')
  expect(violation('my ballot (3)', 'zh-CN')).toContain('my ballot (3)')
})
