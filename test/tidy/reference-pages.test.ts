import { marked, type Tokens } from 'marked'
import { describe, expect, test } from 'vitest'
import { code, escaped, table } from '../../build/reference/markdown.ts'
import { helpGroups } from '../../src/cli/command-help.ts'
import { faultKinds, kindOfFault } from '../../src/core/fault/kinds/index.ts'
import { metrics } from '../../src/core/measure/metrics.ts'
import { protocolInfos } from '../../src/core/protocol/protocol-infos.ts'
import { formatKey } from '../../src/core/text/format.ts'
import { languages } from '../../src/core/text/language.ts'
import {
  clockFaultWarning,
  ineffectiveSettings,
  unvalidatedExperiment,
} from '../../src/host/experiments/experiment-text.ts'
import { messagesOf } from '../catalogue.ts'
import { fileIfAny, filesBelow, pathsBelow } from './repository.ts'

const missingIn = (text: string, names: readonly string[]): string[] =>
  names.filter((name) => !text.includes(code(name)))

describe.each(languages)('the reference in %s', (language) => {
  const folder = language === 'en' ? 'docs/reference' : `docs/${language}/reference`
  const page = (name: string): string => fileIfAny(`${folder}/${name}.md`)[0]!.text
  const sectionOf = (name: string, heading: string): string =>
    page(name)
      .split(`\n${heading}\n`)[1]!
      .split(`\n${heading.split(' ')[0]} `)[0]!

  test('has the settings, messages, timers, workloads, invariants and bugs of every protocol', () => {
    for (const { title, configFields, messages, timers = [], workloads, names } of protocolInfos) {
      const declared = [configFields.map(({ name }) => name), Object.keys(messages), timers, workloads]
      const section = sectionOf('protocols', `## ${formatKey(title, language)}`)
      expect(missingIn(section, [...declared.flat(), ...names.invariant, ...names.mutant]), title).toEqual([])
    }
  })

  test('has the fields of every fault, and a well-formed example that draws no warning', () => {
    for (const kind of faultKinds) {
      const section = sectionOf('faults', `### ${kind}`)
      const example: unknown = JSON.parse(/^\{.*/m.exec(section)![0])
      const experiment = unvalidatedExperiment({ name: kind, protocol: 'raft', faults: [example] })
      expect(experiment.faults[0]!.kind).toBe(kind)
      expect([clockFaultWarning(experiment) ?? [], ineffectiveSettings(experiment)].flat(), kind).toEqual([])
      const names = (kindOfFault(kind).fields ?? []).flatMap((field) => [
        field.name,
        ...(field.kind === 'choice' ? field.choices : []),
      ])
      expect(missingIn(section, names), kind).toEqual([])
    }
  })

  test('has every metric, command, preset and lab', () => {
    for (const [id, { jsonKey, campaignKey, labKey }] of Object.entries(metrics)) {
      expect(page('metrics')).toContain(`| **${formatKey(`metric.name.${id}`, language)}** |`)
      expect(missingIn(page('metrics'), [jsonKey ?? [], campaignKey ?? [], labKey ?? []].flat())).toEqual([])
    }
    expect(page('commands').match(/(?<=^### ).*/gm)).toEqual(Object.values(helpGroups).flatMap(Object.keys))
    const idsIn = (path: string, pattern: RegExp): string[] =>
      pathsBelow(path).flatMap((one) => pattern.exec(one) ?? [])
    expect(missingIn(page('presets'), idsIn('resources/presets', /[\w-]+(?=\.json$)/))).toEqual([])
    const labs = idsIn('resources/labs', /[\w-]+(?=\/lab\.json$)/)
    // The id of an incident gives its cause away, and the app searches this page.
    const incidents = labs.filter((id) =>
      fileIfAny(`resources/labs/${id}/lab.json`)[0]!.text.includes('"incident":'),
    )
    expect(missingIn(page('labs'), labs)).toEqual(incidents)
  })

  test('shows no message key or missing value in place of a text', () => {
    const areas = new Set(Object.keys(messagesOf('en')).map((key) => key.split('.')[0]))
    const prose = filesBelow(folder, '.md')
      .map(({ text }) => text.replace(/```[^]*?```|`.*?`|\]\(.*?\)|<http.*?>/g, ''))
      .join('\n')
    expect(prose.match(/\{\w+\}|\bundefined\b|\bNaN\b/g)).toBeNull()
    const dotted = prose.match(/[\w-]+(\.[\w-]+){2,}|\breference\.\w+/g) ?? []
    expect(dotted.filter((name) => areas.has(name.split('.')[0]))).toEqual([])
  })
})

test('pipes, angle brackets and line breaks stay text in one cell of a table', () => {
  const text = 'a|b <c> *d* [e](f) \\| &lt;\n`g|<h>`'
  const [parsed] = marked.lexer(table(['A', 'B'], [[escaped(text), code('--x <y|z>')]])) as [Tokens.Table]
  const shown = parsed.rows.map((cells) =>
    cells.map(({ tokens }) => tokens.map((token) => (token as Tokens.Text).text).join('')),
  )
  expect(shown).toEqual([['a|b <c> *d* [e](f) \\| &lt; g|<h>', '--x <y|z>']])
})
