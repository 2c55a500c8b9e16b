/** An incident's account, as the screen draws it. */
import type { Finding, IncidentAccount, Repair } from '../happened/account.ts'
import { accountPicture, actionsText, faultText } from '../happened/picture.ts'
import { markupText } from '../result/markup.ts'
import { list, paragraphs, table, type Block } from '../sections.ts'
import { pageWidth } from '../style.ts'
import type { ReportParts } from './report-parts.ts'

const marks = { met: '✓', failed: '✗', open: '?' }

export function incidentBlocks(account: IncidentAccount, parts: ReportParts): Block[] {
  const { cause, repairs, otherWays, language } = account
  const findingText = ({ state, lead, detail }: Finding): string =>
    `${marks[state]} ${parts.say('happened.finding', { lead, detail })}`
  const inWords = (repair: Repair): Block[] => [
    ...paragraphs(repair.origin),
    ...list([
      { text: actionsText(repair, language) },
      ...repair.findings.map((finding) => ({ text: findingText(finding) })),
      ...(repair.quote === null
        ? []
        : [{ lead: parts.say('happened.speaker', { node: repair.quote.node }), text: repair.quote.text }]),
    ]),
  ]
  return [
    {
      kind: 'figure',
      isDrawing: true,
      html: () => markupText(accountPicture(account, { width: pageWidth, hasButtons: false })),
      text: () => [
        ...paragraphs(cause?.text ?? parts.say('happened.cause.hidden')),
        ...list((cause?.faults ?? []).map((fault) => ({ text: faultText(fault, language) }))),
        ...repairs.flatMap(inWords),
        ...table(
          [parts.say('happened.otherWays'), parts.say('happened.otherWays.about')],
          otherWays.map(({ title, findings }) => [title, findings.map(findingText).join(' ')]),
        ),
      ],
    },
    parts.note(account.summary),
  ]
}
