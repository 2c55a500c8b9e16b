/** Takes each kind of fault through every view, so that a new kind cannot lack a message or its own cause. */
import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { faultKinds, kindOfFault } from '../../../src/core/fault/kinds/index.ts'
import type { FaultKind } from '../../../src/core/model/fault.ts'
import { faultTitle, formatFaultLabel, plannedFault } from '../../../src/core/narrative/fault-name.ts'
import { faultPeriods } from '../../../src/core/narrative/fault-periods.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { languages } from '../../../src/core/text/language.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { runExperiment } from '../host/traced-run.ts'
import { unformattedIn, viewsOf } from '../report/every-view.ts'

/** A fault as a random schedule would draw it. */
function faultOf(kind: FaultKind) {
  const sources = { probability: 0.4, node: () => 'n2', links: () => 'all', byzantineTargets: ['n2'] }
  return { kind, ...kindOfFault(kind).draw({ ...sources, random: prng(1, kind) }), atMs: 600, untilMs: 1100 }
}

test('a key without a message and an argument without a value are found', () => {
  expect(unformattedIn(formatText(textFor('fault.name.cpu-throttle', { target: 'n2' }), 'en'))).toEqual([
    'fault.name.cpu-throttle',
  ])
  expect(unformattedIn(formatText(textFor('fault.name.crash'), 'zh-CN'))).toEqual(['{target}'])
})

describe.each(faultKinds)('%s', (kind) => {
  test('has a name before it is injected', () => {
    for (const language of languages)
      expect(unformattedIn(formatFaultLabel(faultTitle([plannedFault(faultOf(kind))]), language))).toEqual([])
  })

  test('has a name for each setting', () => {
    const keys = (kindOfFault(kind).fields ?? []).map(({ name }) => `fault.field.${name}`)
    expect(keys.filter((key) => !hasMessage(key))).toEqual([])
  })

  // Only an adapter has these; system-assurance.long.test.ts names them.
  if (kind === 'action' || kind === 'power-loss') return

  test('has the same name in every view, and none prints a message key', async () => {
    const experiment = validExperiment({
      ...{ name: 'One fault', protocol: kind === 'promote' ? 'primary-backup' : 'raft', nodes: 3 },
      ...{ driver: 'simulated', durationSeconds: 1.5, workload: { clients: 2, ratePerSecond: 20 } },
      faults: [faultOf(kind)],
    })
    const run = await runExperiment(experiment)
    const [period] = faultPeriods({ experiment, faults: run.measures.faults, narratedEvents: run.events })
    for (const language of languages) {
      const views = viewsOf(run, language)
      for (const [view, text] of Object.entries(views)) expect(unformattedIn(text), view).toEqual([])
      const name = formatFaultLabel(period!.title, language)
      expect(views.verbose).toContain(`${language === 'en' ? 'fault: ' : '故障：'}${name}, `)
      expect(views.markdown.replaceAll('\\', '')).toContain(`| ${name} |`)
      expect(views.html).toContain(`\n${name}\n`)
      // To fit its column, the terminal leaves out the role and shortens the rest.
      const bare = (text: string): string => text.replace(/\(.*?\)|（.*?）| /g, '')
      expect(bare(views.terminal)).toContain(`\n${bare(name).slice(0, 4)}`)
    }
  })

  test('says how it disrupts service, if it degrades nodes that keep running', () => {
    const { degradation, impairment, targetType, group } = kindOfFault(kind)
    const hasDefault = targetType === 'links' || group === 'clock' || group === 'order'
    expect(degradation === undefined || hasDefault || impairment !== undefined).toBe(true)
  })
})
