import type { Preset, PresetTopic } from '../../../contract/preset.ts'

/** The presets of a topic, the simplest first. */
export function presetsFor(topic: PresetTopic, presets: readonly Preset[]): readonly Preset[] {
  const positionOf = ({ position = Number.MAX_SAFE_INTEGER }: Preset): number => position
  return presets.filter((preset) => preset.topic === topic).sort((a, b) => positionOf(a) - positionOf(b))
}
