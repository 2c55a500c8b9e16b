import type { FaultKind } from '../../model/fault.ts'
import type { AdminCommand } from '../../model/input.ts'
import type { Words } from '../../model/sentence.ts'
import type { KindOfFault } from './kind-of-fault.ts'
import * as listed from './list.ts'

const kinds: { readonly [K in FaultKind]: KindOfFault<K> } = listed

/** What storms draw from unasked. Known seeds go by this list and its order, so no new kind joins it. */
export const stormKinds: readonly FaultKind[] = [
  'crash',
  'pause',
  'wipe',
  'partition',
  'loss',
  'delay',
  'duplicate',
  'reorder',
  'transfer-leadership',
  'add-member',
  'add-learner',
  'remove-member',
  'promote',
  'byzantine',
  'clock',
]

export const faultKinds: readonly FaultKind[] = [
  ...new Set([...stormKinds, ...(Object.keys(kinds) as FaultKind[]).sort()]),
]

/** What a disk does short of losing everything. */
export const diskFaults = faultKinds.filter((kind) => kinds[kind].group === 'disk' && kind !== 'wipe')

/** Whether it changes what a disk had called safe. */
export function isDamaging({ kind }: { readonly kind: FaultKind }): boolean {
  return kinds[kind].damage !== undefined
}

/** What is known of a kind of fault. Whoever asks hands it faults of that kind only. */
export function kindOfFault(kind: FaultKind): KindOfFault {
  return kinds[kind] as KindOfFault
}

/** The same for a name that a trace gives, which may be any text. */
export function kindNamed(name: string): KindOfFault | undefined {
  return faultKinds.includes(name as FaultKind) ? kindOfFault(name as FaultKind) : undefined
}

/** True when a node that takes these commands can be hit by the fault: requests need somebody who understands them. */
export function isOffered(kind: FaultKind, administers: readonly AdminCommand['kind'][] = []): boolean {
  const { command } = kinds[kind]
  return command === undefined || administers.includes(command)
}

const areas = {
  name: 'fault.kind',
  about: 'fault.about',
  begins: 'fault.injected',
  ends: 'fault.healed',
  had: 'story.had',
} as const

/** `fault.kind.crash`, `fault.about.crash` … */
export const kindWords: Words = { en: wordsIn('en'), 'zh-CN': wordsIn('zh-CN') }

function wordsIn(language: 'en' | 'zh-CN'): Words['en'] {
  return Object.fromEntries(
    faultKinds.flatMap((kind) => {
      const { more = {}, ...own } = kinds[kind].words[language]
      return [
        ...Object.entries(own).map(
          ([name, text]) => [`${areas[name as keyof typeof own]}.${kind}`, text] as const,
        ),
        ...Object.entries(more),
      ]
    }),
  )
}
