import type { CardItem } from '../../../core/model/display/node-card.ts'
import { localize, t } from '../../kit/text.ts'

/** An item of a card in full: `54: write x 61 (c1#9) · 2 · committed`. */
export function cardItemText({ label, text, detail, version, mark }: CardItem): string {
  return [`${localize(label)}: ${detail || localize(text)}`, version, mark === null ? '' : t(mark.meaning)]
    .filter((part) => part !== '')
    .join(' · ')
}
