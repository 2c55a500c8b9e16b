import type { Preset } from '../../../contract/preset.ts'
import { findProtocolInfo } from '../../../core/protocol/protocol-info-of.ts'
import type { SearchTexts } from '../../kit/search/search.ts'
import { t } from '../../kit/text/text.ts'

export interface PresetTexts extends SearchTexts {
  /** The title of its protocol. */
  readonly protocol: string
}

/** Returns a preset's searchable texts. Titles and keywords match in both languages, whichever is displayed. */
export function usePresetTexts(): (preset: Preset) => PresetTexts {
  return (preset) => {
    const { id, title, keywords, formerName, topic, expected, experiment } = preset
    const info = findProtocolInfo(experiment)
    const protocol = info === null ? experiment.protocol : t(info.title)
    // Interleaved, so that a keyword's position counts the same in either language.
    const ranked = Object.values(keywords ?? {})
      .flatMap((list) => [...list.entries()])
      .sort(([a], [b]) => a - b)
      .map(([, keyword]) => keyword)
    return {
      protocol,
      names: [...Object.values(title), ...ranked, id, protocol],
      details: [
        formerName ?? '',
        info === null ? '' : t(`family.${info.family}`),
        topic === undefined ? '' : t(`question.${topic}`),
        t(`expected.${expected}`),
      ],
    }
  }
}
