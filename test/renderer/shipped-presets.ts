import { readdirSync, readFileSync } from 'node:fs'
import type { Preset } from '../../src/contract/preset.ts'
import { experiment } from './samples.ts'

/** The presets of resources/presets, by id. */
export const shippedPresets: readonly Preset[] = readdirSync('resources/presets')
  .toSorted()
  .map((name) => {
    const file = JSON.parse(readFileSync(`resources/presets/${name}`, 'utf8')) as Omit<Preset, 'id'>
    return { ...file, id: name.replace(/\.json$/, ''), experiment: experiment(file.experiment) }
  })
