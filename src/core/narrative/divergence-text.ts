/** Says when and how two runs first differ, for the terminal and the app. */
import { systemProtocol } from '../protocol/_external/system-manifest.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import type { TraceEvent } from '../trace/event.ts'
import { narrate } from './narration.ts'

/** The reason why the first difference between runs of these protocols means nothing, or null. */
export function incomparableText(first: string, second: string): CatalogueText | null {
  if (first !== second) return textFor('compare.otherSystem')
  return first === systemProtocol ? textFor('system.incomparable') : null
}

/** `events` has each run's event at that time, or null if the run had ended; `protocols` is in the same order. */
export function divergenceText(
  { atUs, events }: { readonly atUs: number; readonly events: readonly (TraceEvent | null)[] },
  protocols: readonly (ProtocolInfo | null)[],
  language: Language,
): CatalogueText {
  const time = (Math.round(atUs / 1000) / 1000).toFixed(3)
  const [a = '', b = ''] = events.map((event, i) =>
    descriptionsOf(event, protocols[i] ?? null)
      .map((text) => formatText(text, language))
      .join(' · '),
  )
  // The feed omits both events, or the detail in which they differ.
  if (a === b) return textFor('compare.divergenceDetail', { time })
  const continues = textFor('compare.goesOn')
  return textFor('compare.divergence', { time, a: a || continues, b: b || continues })
}

function descriptionsOf(event: TraceEvent | null, protocol: ProtocolInfo | null): readonly CatalogueText[] {
  if (event === null) return [textFor('compare.isOver')]
  return narrate(event, (note, node) => protocol?.explain(note, node) ?? null, protocol?.id)
}
