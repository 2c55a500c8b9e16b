import { expect, test } from 'vitest'
import type { Sequence } from '../../../src/core/narrative/sequence/sequence.ts'
import { withoutCode, type ReportDocument } from '../../../src/core/report/document.ts'
import { jsonBlock, linkBlock } from '../../../src/core/report/outline/outline.ts'
import { appendixBlocks } from '../../../src/core/report/outline/run-appendix.ts'
import { runColumns } from '../../../src/core/report/outline/run-column.ts'
import { runReport } from '../../../src/core/report/outline/run-report.ts'
import { contentWithoutCode } from '../../../src/core/report/outline/without-code.ts'
import type { PartContent } from '../../../src/core/report/saved-report.ts'
import { paragraphs, table, type Block } from '../../../src/core/report/sections.ts'
import { sequenceBlocks } from '../../../src/core/report/sequence-diagram.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { formatKey } from '../../../src/core/text/format.ts'
import { declaredProtocols } from '../campaign/declared-protocols.ts'
import { sampleDocument } from './sample-document.ts'

const builtIn: ReportDocument = { ...sampleDocument(), link: 'faultline://built-in' }
const own: ReportDocument = {
  ...builtIn,
  link: 'faultline://secret',
  experiment: { ...builtIn.experiment, code: { ...declaredProtocols[0]!, source: 'secret' } },
}
const sequence = {
  sentence: textFor('sequence.nothing'),
  steps: [],
  omittedCount: 0,
  unlistedMessages: { arrived: 0, missing: 0 },
  views: [],
  repeats: [],
  omission: { node: 'n1', sinceUs: 0, deadlineUs: 1000 },
} as unknown as Sequence
const steps = sequenceBlocks(sequence, 'en')
const notice = paragraphs(formatKey('outline.repeat.noCode', 'en'))

const contentOf = (...documents: ReportDocument[]): PartContent =>
  runReport(documents, 'en').parts[0]!.content
const appendixOf = (document: ReportDocument): Block[] =>
  appendixBlocks(runColumns([document], 'en')[0]!, steps, 'en')
const linksIn = ({ checks = [] }: PartContent): string[] =>
  checks.flatMap((block) => (block.kind === 'link' ? block.lines : []))

test('the listings of a sequence diagram stay in the appendix when the source goes', () => {
  expect(steps.filter(({ kind }) => kind === 'code')).toHaveLength(1)
  const { appendix } = contentWithoutCode({ appendix: appendixOf(own) }, 'en')
  expect(JSON.stringify(appendix)).toBe(JSON.stringify(appendixOf(withoutCode(own))))
})

test('beside a user’s protocol, a built-in one keeps its link and its experiment', () => {
  const content = contentWithoutCode(contentOf(own, builtIn), 'en')
  expect(JSON.stringify(contentOf(own, builtIn))).toContain('secret')
  expect(JSON.stringify(content)).not.toContain('secret')
  expect(linksIn(content)).toEqual([builtIn.link])
  expect(content.appendix).toHaveLength(contentOf(withoutCode(own), builtIn).appendix!.length)
})

const kept = [...table(null, [['Held', 'all']]), ...paragraphs('Method')]
const [link, pointer] = [linkBlock('Link', 'secret'), paragraphs('In any wording')]
const command: Block[] = [...pointer, { kind: 'code', text: 'faultline run experiment.json' }]
const source = [...command, jsonBlock({ code: 'secret' })]
const heading: Block = { kind: 'heading', text: 'Any' }

test.each([
  ['a run', [...kept, link, ...pointer], [heading, ...source]],
  ['a run without a link', [...kept, ...pointer], [heading, ...source]],
  ['a comparison', [...kept, link, ...command], source],
  ['a comparison without a link', [...kept, ...source], []],
])('%s of release 0.12.0 loses its source and what points to it, and nothing else', (_, checks, appendix) => {
  const content = contentWithoutCode({ checks, appendix: [...steps, ...appendix, heading, ...kept] }, 'en')
  expect(content.checks).toEqual([...kept, ...notice])
  expect(content.appendix).toEqual([...steps, heading, ...kept])
})
