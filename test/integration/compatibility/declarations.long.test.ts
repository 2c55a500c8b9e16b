/** Type-checks the programs of each release against the current declarations of the library and the protocol API. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, test } from 'vitest'
import { releases } from '../../../src/core/lab/revision.ts'
import { rootFolder } from '../../../src/platform/node/shipped.ts'
import { breadth } from '../../soak.ts'
import { releasedFixtures } from '../../unit/released-files.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'

const current = join(rootFolder, 'resources/protocols/faultline.d.ts')
const adapters = 'systems/**/*.ts'

/** The differences that docs/compatibility.md lists, by the start of the rejected line. */
const documented: Record<string, readonly string[]> = {
  '001e295a': ['export const completeContext'],
  '28ac5f2d': ['export const completeContext', 'export const declaredFaults'],
}

/** A release that changed no declaration has none in its folder. */
const declaring = releases.filter((release) => existsSync(join(releasedFixtures, release, 'declarations')))

describe.each(breadth(declaring.slice(0, 1), declaring))('release %s', (release) => {
  function unpacked(): { folder: string; released: string } {
    const folder = releasedCopy(release)
    writeFileSync(join(folder, 'package.json'), '{"type": "module"}')
    return { folder, released: join(folder, 'declarations/faultline.d.ts') }
  }

  test('its programs and protocol files, which its own declarations accept, are still accepted', () => {
    const { folder, released } = unpacked()
    const programs = ['declarations/program.ts', 'protocols/**/*.ts', 'labs/**/*.ts']
    expect(typeErrors(folder, programs, released)).toEqual([])
    expect(typeErrors(folder, programs, current)).toEqual(
      (documented[release] ?? []).map((start) => expect.stringMatching(`^${start}:`) as string),
    )
  })

  if (existsSync(join(releasedFixtures, release, 'systems')))
    test('its adapters are still accepted', () => {
      expect(typeErrors(unpacked().folder, [adapters], current)).toEqual([])
    })

  test('every declared type keeps its members, and every function accepts and returns what it did', () => {
    const { folder, released } = unpacked()
    writeFileSync(join(folder, 'declarations/comparison.ts'), comparisonWith(readFileSync(released, 'utf8')))
    expect(typeErrors(folder, ['declarations/comparison.ts'], current)).toEqual([])
  })
})

/** A program that compiles only if the current declarations cover the released ones. */
function comparisonWith(released: string): string {
  const declarations = [...released.matchAll(/^export (interface|type|function) (\w+)(<.*?>(?=[ (]))?/gm)]
  expect(declarations).toHaveLength(released.match(/^export /gm)!.length)
  const lines = declarations.map(([, kind, name, parameters]) => {
    // Its result is its argument, so it has the members and values that later releases allow.
    if (name === 'defineProtocol')
      return 'void ((protocol: Old.Protocol<1, { type: "a" }, "kv">) => New.defineProtocol(protocol))'
    if (name === 'defineSystem')
      return 'void ((system: Old.System<"port", { a: 1 }, 1>) => New.defineSystem(system))'
    // The mappings that it suggests may have the values of later releases.
    if (name === 'checkHistory')
      return `New.checkHistory satisfies (...args: Parameters<typeof Old.checkHistory>) => Promise<Omit<Old.HistoryResult, 'readings'>>`
    // The compiler cannot relate two copies of a protocol's types while its workload is a type parameter.
    const instance = parameters?.startsWith('<S, M') === true ? '<1, { type: "a" }, "kv">' : ''
    if (kind === 'function') return `;(New.${name}${instance}) satisfies typeof Old.${name}${instance};`
    const type = parameters === undefined ? name! : `${name}<${parameters.split(',').fill('any').join()}>`
    const keys = kind === 'interface' ? 'keyof ' : ''
    return `void ((old: ${keys}Old.${type}): ${keys}New.${type} => old)`
  })
  return ["import * as New from 'faultline'", "import type * as Old from './faultline.d.ts'", ...lines].join(
    '\n',
  )
}

/** Runs `tsc --strict` with these declarations as `faultline`. Returns each error as its source line and message. */
function typeErrors(folder: string, include: readonly string[], declarations: string): string[] {
  const hasAdapters = include.includes(adapters)
  const compilerOptions = {
    strict: true,
    noEmit: true,
    module: 'nodenext',
    target: 'es2023',
    skipDefaultLibCheck: true,
    // Adapters use Node's types, and other programs must compile without them.
    types: hasAdapters ? ['node'] : [],
    typeRoots: [join(rootFolder, 'node_modules/@types')],
    allowImportingTsExtensions: true,
    paths: { faultline: [declarations] },
  }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, include }))
  const tsc = join(rootFolder, 'node_modules/typescript-native/bin/tsc')
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '--pretty', 'false'], {
    cwd: folder,
    encoding: 'utf8',
  })
  const errors = [...stdout.matchAll(/^(.+)\((\d+),\d+\): (error .*)/gm)].map(
    ([, file, line, message]) =>
      `${readFileSync(resolve(folder, file!), 'utf8').split('\n')[Number(line) - 1]!} ${message!}`,
  )
  expect(status === 0, stdout + stderr).toBe(errors.length === 0)
  return errors
}
