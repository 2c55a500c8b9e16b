/**
 * The versions of the generator that derives faults from a seed. A released version is frozen, so that its seeds keep
 * their schedules. Versions 1 and 2 differ only for `storms`, and versions 3 and 4 only for `test`.
 */
export const generatorVersions = [1, 2, 3, 4] as const
export type GeneratorVersion = (typeof generatorVersions)[number]

export const latestGenerator = 4 satisfies GeneratorVersion
