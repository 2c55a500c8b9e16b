import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { releases } from '../../../src/core/lab/revision.ts'
import { rootFolder } from '../../../src/platform/node/shipped.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { releasedFixtures } from '../../unit/released-files.ts'
import { breakingChanges, responseTypesOf, type ResponseTypes } from './response-types.ts'

const firstRecorded = '79d9bcb0'

/** The differences that CHANGELOG.md lists. */
const documented: Record<string, readonly string[]> = {
  '9a6ca551': ['runs.pictures[].nodes[]: string -> object'],
  '14b05486': [
    'runs.pictures[].nodes[]: string -> object',
    'runs.story.figures[].explains.isRoot is gone',
    'runs.story.figures[].explains.harms[] has lost a value',
    'campaigns.get.comparison.shown.data has lost a value',
    'campaigns.get.comparison.shown.service has lost a value',
    'campaigns.get.comparison.shown.cost has lost a value',
    'campaigns.get.comparison.differences[].measure has lost a value',
    'campaigns.remedies.remedies[].availability.metric has lost a value',
    'campaigns.remedies.remedies[].outage.metric has lost a value',
  ],
}

/** Only with `savesLater`, which no program for these releases passes. released-data.long.test.ts checks a call without it. */
const isRequested = (change: string): boolean => /^runs\.branch\.\w+: (.+) -> absent \| \1$/.test(change)

test("every route's response keeps its released keys and types", () => {
  const current = responseTypesOf(join(rootFolder, 'src/contract/channels.ts'))
  for (const release of releases.slice(0, releases.indexOf(firstRecorded) + 1)) {
    const read = (name: string): Buffer => readFileSync(join(releasedFixtures, release, name))
    const released = JSON.parse(String(gunzipSync(read('responses.json.gz')))) as ResponseTypes
    const { routes } = JSON.parse(String(read('interface.json'))) as { routes: string[] }
    expect(Object.keys(released.routes).sort(), release).toEqual(routes.sort())
    const changes = breakingChanges(released, current).filter((change) => !isRequested(change))
    expect.soft(changes.sort(), release).toEqual((documented[release] ?? []).toSorted())
  }
})

test('a lost route, key, kind or value and another type are breaks, and an addition is none', () => {
  const responses = {
    key: ['{ a: { b: 1 }[] }', '{ a: { c: 1 }[] }'],
    type: ['string[]', '{ id: string }[]'],
    nullable: ['Record<string, number>', 'Record<string, number | null>'],
    optional: ['{ a: boolean }', '{ a?: boolean }'],
    value: ['"a" | "b"', '"a" | "c"'],
    kind: ['{ kind: "a" | "b" | "c"; n: 1 }', '{ kind: "a"; n: 1 } | { kind: "b" }'],
    added: ['{ kind: "a"; n?: "x"; t: Tree }', '{ kind: "a"; n: "x" | "y"; t: Tree; m: 1 } | { kind: "b" }'],
    tagged: ['{ n: 1 }', '{ kind: "a"; n: 1 }'],
    answered: ['void', 'string'],
    route: ['void'],
  }
  const typesAt = (index: number): ResponseTypes => {
    const file = join(scratchFolder(), 'api.ts')
    const routes = Object.entries(responses).map(([route, types]) =>
      types[index] ? `${route}(): Promise<${types[index]}>` : '',
    )
    writeFileSync(file, `type Tree = { children: Tree[] }\nexport interface AppApi {${routes.join('\n')}}`)
    return responseTypesOf(file)
  }
  expect(breakingChanges(typesAt(0), typesAt(1)).sort()).toEqual([
    'key.a[].b is gone',
    'kind(b).n is gone',
    'kind(c) is gone',
    'nullable[]: number -> null | number',
    'optional.a: boolean -> absent | boolean',
    'route is gone',
    'type[]: string -> object',
    'value has lost a value',
  ])
})
