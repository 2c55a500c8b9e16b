/**
 * Beside other systems, each row of a system is one of its designs: a list of its own settings, such as
 * `config.mode=asynchronous; config.failover=manual`. Alone, the system's settings are compared like any others.
 */
import {
  changesOf,
  changesPath,
  changeTexts,
  designsPath,
  systemSettingOf,
  type SettingValue,
} from '../experiment/setting-value.ts'
import { combinationsOf } from './grid-rows.ts'
import type { VariedSetting } from './varied-settings.ts'

type Grid = readonly VariedSetting[]

/** Whether only one protocol has the setting. */
export function isProtocolSetting(path: string): boolean {
  return path.startsWith('config.') || path === 'mutant' || path === changesPath
}

/**
 * Keeps the compared values when systems are ticked or unticked. `own` is the experiment's protocol. An unticked system
 * takes its settings with it.
 */
export function fittedToSystems(grid: Grid, own: string): Grid {
  const systems = grid.find(({ path }) => path === 'protocol')?.values ?? [own]
  const kept = grid.filter(({ path }) => {
    const owner = systemSettingOf(path)?.protocol ?? (isProtocolSetting(path) ? own : null)
    return owner === null || systems.includes(owner)
  })
  if (systems.length !== 1) return mergedIntoDesigns(kept, own)
  return kept.flatMap((axis) => (systemSettingOf(axis.path) ? splitIntoSettings(axis) : axis))
}

/** The design with that value of a setting. Its settings are sorted, so that equal designs have equal texts. */
export function withValue(design: string, path: string, value: SettingValue): string {
  const others = changeTexts(design).filter((text) => !text.startsWith(`${path}=`))
  return joined([...others, `${path}=${value}`].sort())
}

/** Undefined if the design leaves the setting alone. */
export function valueIn(design: string, path: string): SettingValue | undefined {
  const value = changesOf(design).find((setting) => setting.path === path)?.value
  return typeof value === 'object' && value !== null ? undefined : value
}

function joined(texts: readonly string[]): string {
  return texts.filter(Boolean).join('; ')
}

/** Replaces the protocol's varied settings by one design for each combination: two values each of R and W make four designs. */
function mergedIntoDesigns(grid: Grid, protocol: string): Grid {
  if (!grid.some(({ path }) => isProtocolSetting(path))) return grid
  const merged = grid.filter(({ path }) => isProtocolSetting(path) || path === designsPath(protocol))
  // The value of one of these paths is a list of settings already.
  const listPaths = [changesPath, designsPath(protocol)]
  const designs = combinationsOf(merged).map((settings) =>
    settings.reduce(
      (design, { path, value }) =>
        listPaths.includes(path) ? joined([design, String(value)]) : withValue(design, path, value),
      '',
    ),
  )
  const others = grid.filter((axis) => !merged.includes(axis))
  return [...others, { path: designsPath(protocol), values: [...new Set(designs)] }]
}

/** The reverse of `mergedIntoDesigns`. Designs that lack some combination of their values stay one list. */
function splitIntoSettings({ path, values }: VariedSetting): Grid {
  const plain = { path: systemSettingOf(path)!.path, values }
  if (plain.path !== changesPath) return [plain]
  const designs = values.map(String)
  const paths = new Set(designs.flatMap((design) => changesOf(design).map((setting) => setting.path)))
  const axes = [...paths].map((one) => ({
    path: one,
    values: [...new Set(designs.map((design) => valueIn(design, one)))],
  }))
  const isComplete = (axis: (typeof axes)[number]): axis is { path: string; values: SettingValue[] } =>
    !axis.values.includes(undefined)
  const count = axes.reduce((product, axis) => product * axis.values.length, 1)
  return axes.every(isComplete) && count === designs.length ? axes : [plain]
}
