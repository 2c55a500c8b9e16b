/** Prints the `revisions.json` of a release: `node test/unit/compatibility/record-revisions.ts CHECKOUT`. With `gradings` after that, its `gradings.json`. */
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { canonicalJson } from '../../../src/core/base/canonical-json.ts'
import { hashOf } from '../../../src/core/base/hash.ts'
import type { Json } from '../../../src/core/base/json.ts'
import type * as Labs from '../../../src/host/labs/labs.ts'
import { playFiles } from '../../../src/host/plays/saved-plays.ts'
import type * as Presets from '../../../src/host/presets/presets.ts'
import { gradingDigest } from './grading-digest.ts'

const load = (file: string) => import(pathToFileURL(resolve(process.argv[2]!, 'src', file)).href)
const { readLabs } = (await load('host/labs/labs.ts')) as typeof Labs
const { readPresets } = (await load('host/presets/presets.ts')) as typeof Presets
const fail = (problem: string): never => {
  throw new Error(problem)
}

const labs = readLabs(fail).map(({ id, hash }) => [id, hash] as const)
const presets = readPresets(fail).map(({ id, experiment, formerName = experiment.name }) => {
  const pinned = { ...experiment, name: formerName }
  return [id, hashOf(canonicalJson(pinned as unknown as Json))] as const
})
const plays = playFiles(resolve(process.argv[2]!, 'resources/plays'))
  .flatMap((file) => file.plays)
  .map(({ entry }) => [entry.id, entry.revision] as const)
const hashes = Object.entries({ labs, presets, plays }).map(([kind, ids]) => [kind, Object.fromEntries(ids)])
const gradings = readLabs(fail).map((lab) => [lab.id, gradingDigest(lab)])
console.log(JSON.stringify(Object.fromEntries(process.argv[3] === 'gradings' ? gradings : hashes), null, 2))
