import type { Experiment } from '../core/experiment/experiment.ts'
import type { Language } from '../core/text/language.ts'

type Translated = { readonly [language in Language]: string }

/** The topics of the start screen, in display order. */
export const presetTopics = [
  'crashes',
  'partitions',
  'slow',
  'failureDetection',
  'disks',
  'consistency',
  'byzantine',
  'locks',
  'sharding',
  'published',
] as const
export type PresetTopic = (typeof presetTopics)[number]

/** The kind of a published report. Only an `outage` interrupted a service in production. */
export const publicationKinds = ['outage', 'incident', 'test', 'bug', 'proposal'] as const

/** The published account that a preset models. */
export interface Publication {
  readonly kind: (typeof publicationKinds)[number]
  /** A summary of the sources, in our words. */
  readonly account: Translated
  /** How the experiment differs from it. */
  readonly simplified: Translated
  /** Web addresses. */
  readonly sources: readonly string[]
}

/** The one setting that changes a preset's outcome. */
export interface PresetComparison {
  /** As for `--set`: `config.failover=manual`. */
  readonly setting: string
  /** The name of the action that runs the comparison. */
  readonly label: Translated
  /** The setting's effect, and whether the sources or we chose it. */
  readonly effect: Translated
  /** The preset's experiment with the setting. */
  readonly experiment: Experiment
}

/** A ready-made experiment that demonstrates one behaviour of a system. */
export interface Preset {
  /** kebab-case, the file's name in resources/presets. */
  readonly id: string
  readonly title: Translated
  /** The description: what will happen and what to watch. */
  readonly story: Translated
  /** Search terms, the most characteristic first. The presets of earlier releases have none. */
  readonly keywords?: { readonly [language in Language]: readonly string[] } | undefined
  /** The experiment's name in earlier releases, which their run files and links still carry. */
  readonly formerName?: string | undefined
  /** Where the start screen lists it. The presets of earlier releases have no topic. */
  readonly topic?: PresetTopic | undefined
  /** Orders the presets of a topic, the lowest first. Those without a position come last. */
  readonly position?: number | undefined
  /**
   * The verdict of a correct build: `illegal` for injected bugs and faults beyond the fault model, `unpromised` for
   * anomalies that the configuration allows.
   */
  readonly expected: 'ok' | 'illegal' | 'unpromised'
  readonly experiment: Experiment
  readonly published?: Publication | undefined
  readonly comparison?: PresetComparison | undefined
}

/** The preset that an experiment with this name came from, in this release or an earlier one. */
export function findPresetByName(name: string, presets: readonly Preset[]): Preset | undefined {
  return presets.find(({ experiment, formerName }) => experiment.name === name || formerName === name)
}
