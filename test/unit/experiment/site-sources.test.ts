import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { resolveExperiment } from '../../../src/cli/run/experiment-source.ts'
import { parseExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { threeSites } from './site-fixtures.ts'

const folder = mkdtempSync(join(tmpdir(), 'faultline-sites-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Loads a file as `run`, `campaign` and `compare` do. */
function load(change: object, ...set: string[]) {
  const path = join(folder, 'sites.json')
  writeFileSync(path, JSON.stringify({ ...threeSites, ...change }))
  return resolveExperiment(path, [], { set })
}

describe.each([
  ['a last node in no site', { nodes: 4 }, 'sites: n4 '],
  [
    'a middle node in no site',
    { nodes: 3, sites: threeSites.sites.with(1, { name: 'west', nodes: [], clients: [] }) },
    'sites: n2 ',
  ],
  ['a surplus node', { nodes: 2 }, 'sites[2].nodes[0]: '],
  ['a surplus client', { workload: { clients: 2 } }, 'sites[2].clients[0]: '],
])('a file with %s', (_, change, place) => {
  test('is refused with its place by the command and by the app', async () => {
    await expect(load(change)).rejects.toThrow(`sites.json: ${place}`)
    expect(() => parseExperiment(JSON.stringify({ ...threeSites, ...change }))).toThrow(place)
  })

  test('is refused when another setting is changed', async () => {
    await expect(load(change, 'workload.ratePerSecond=5')).rejects.toThrow(place)
  })
})

test('a changed count does not hide a node in no site', async () => {
  await expect(load({ nodes: 4 }, 'workload.clients=5')).rejects.toThrow('sites: n4 ')
  await expect(load({ nodes: 4 }, 'nodes=5')).rejects.toThrow('sites: n4 ')
})

test('a setting may correct the count, and valid sites follow a changed count', async () => {
  expect((await load({ nodes: 4 }, 'nodes=3')).sites).toEqual(threeSites.sites)
  const { sites } = await load({}, 'nodes=4')
  expect(sites!.map(({ nodes }) => nodes)).toEqual([['n1', 'n4'], ['n2'], ['n3']])
})
