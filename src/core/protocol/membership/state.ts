import type { Detector } from '../../detect/detector.ts'
import { detectorDefaults, type DetectorSettings } from '../../detect/settings.ts'
import type { Effect } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Say } from '../_parts/guide.ts'
import type { Config } from '../contract.ts'
import type { MembershipMessage, MembershipNote } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { MembershipReason } from './reasons.ts'

/** One node. `effects` belong to the current step. */
export interface MembershipNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly rules: Rules
  readonly say: Say<MembershipReason> | undefined
  readonly detector: Detector
  effects: Effect<MembershipMessage, MembershipNote>[]
}

/** Converts a complete configuration to detector settings. */
export function settingsOf({ detector, ...rest }: Config): DetectorSettings {
  return { ...detectorDefaults, ...rest, kind: detector } as DetectorSettings
}
