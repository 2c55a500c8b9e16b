/** User-facing text of the exploration. */
import type { Words } from '../../model/sentence.ts'

export const exploreWords: Words = {
  en: {
    'explore.nothing': 'No violation is reachable within {steps} events: all {states} states were explored.',
    'explore.bound':
      'No violation in {states} states, up to {depth} events deep, but the search stopped at its limit.',
    'explore.broken': '{check} can be violated: {sentence} ({states} states explored)',
  },
  'zh-CN': {
    'explore.nothing': '{steps} 个事件之内不会出现违反：已探索全部 {states} 个状态。',
    'explore.bound': '已探索 {states} 个状态，最深 {depth} 个事件，没有发现违反；但搜索因达到上限而停止。',
    'explore.broken': '{check} 可能被违反：{sentence}（已探索 {states} 个状态）',
  },
}
