import { expect, test } from 'vitest'
import {
  cycleOffences,
  hostOrderOffences,
  importOffences,
  loadOffences,
  rendererFolderOf,
  restrictionOffences,
} from './import-rule.ts'
import {
  coreStages,
  coreUpTo,
  hostFolders,
  importTable,
  loadableByRenderer,
  restrictedImports,
} from './import-table.ts'
import { fileIfAny, filesBelow } from './repository.ts'

const files = filesBelow('src', '.ts', '.vue')

test('every import is one that the import table allows', () => {
  expect(importOffences(files, importTable)).toEqual([])
})

test('no folder of the core may import code from a later stage', () => {
  for (const [stage, folders] of Object.entries(coreStages))
    for (const folder of folders)
      expect(coreUpTo(stage), folder).toEqual(
        expect.arrayContaining([...importTable[`core/${folder}`]!.zones]),
      )
  const zones = Object.keys(importTable).filter((zone) => zone.startsWith('core/'))
  expect(zones.sort()).toEqual(coreUpTo('show').sort())
})

test('ARCHITECTURE.md lists the stages of the core and their folders', () => {
  const stages = fileIfAny('ARCHITECTURE.md')[0]!.text.matchAll(/^\d (\w+):.*\n((?: .*\n)+)/gm)
  const listed = [...stages].map(([, stage, lines]) => [stage, lines!.match(/(?<=^ {4})\w+/gm)])
  expect(listed).toEqual(Object.entries(coreStages))
})

test('the folders of the host import only from lower ones', () => {
  expect(hostOrderOffences(files)).toEqual([])
})

test.each([
  ['run/a.ts', "import { Session } from '../session/session.ts'", 'imports session, which is above run'],
  [
    'run-store/a.ts',
    "import type { Lab } from '../labs/grading/b.ts'",
    'imports labs, which is above run-store',
  ],
  ['plays/a.ts', "await import('../labs/b.ts')", 'imports labs, which is above plays'],
  ['labs/grading/a.ts', "import type { Host } from '../../host.ts'", 'imports host.ts, which is above labs'],
  ['settings.ts', "import './recording/b.ts'", 'imports recording, which is above settings.ts'],
  ['new-service/a.ts', '', "is in new-service, which is not among the host's folders"],
])('in the host, %s with "%s" is reported', (path, text, offence) => {
  expect(hostOrderOffences([{ path: `src/host/${path}`, text }])).toEqual([expect.stringContaining(offence)])
})

test.each([
  ['session/a.ts', '../run/b.ts'],
  ['labs/grading/a.ts', '../b.ts'],
  ['recording/a.ts', '../stored-formats.ts'],
  ['host.ts', './preview/b.ts'],
])('in the host, %s may import %s', (path, specifier) => {
  expect(hostOrderOffences([{ path: `src/host/${path}`, text: `import '${specifier}'` }])).toEqual([])
})

test('ARCHITECTURE.md lists the folders of the host in their order', () => {
  const [, section] = fileIfAny('ARCHITECTURE.md')[0]!.text.split('## The host\n')
  const [, listing] = section!.split('```')
  expect(listing!.match(/^[\w-]+(?=\/)/gm)).toEqual(hostFolders)
})

test('the lists of protocols and the simulator have only their listed importers', () => {
  expect(restrictionOffences(files, restrictedImports)).toEqual([])
})

test.each([
  ['src/core/report/table.ts', "import { protocolInfos } from '../protocol/protocol-infos.ts'", 1],
  ['src/host/lab.ts', "import { protocols } from '../core/protocol/registry.ts'", 1],
  ['src/drivers/live/live-run.ts', "import type { Simulation } from '../../core/simulator/simulation.ts'", 1],
  ['src/core/report/table.ts', "import { protocolInfoOf } from '../protocol/protocol-info-of.ts'", 0],
  ['src/drivers/simulated/a.ts', "import { Simulation } from '../../core/simulator/simulation.ts'", 0],
])('restricted imports: %s with %s has %i offences', (path, text, count) => {
  expect(restrictionOffences([{ path, text }], restrictedImports)).toHaveLength(count)
})

test('imports between zones have no cycle', () => {
  expect(cycleOffences(files)).toEqual([])
})

test('imports between the folders of the renderer have no cycle', () => {
  expect(cycleOffences(files, rendererFolderOf)).toEqual([])
})

test('two panels that import each other are reported', () => {
  const panels = [
    { path: 'src/renderer/panels/logs/a.ts', text: "import '../timeline/b.ts'" },
    { path: 'src/renderer/panels/timeline/c.ts', text: "import type { D } from '../logs/d.ts'" },
  ]
  expect(cycleOffences(panels, rendererFolderOf)).toEqual([
    expect.stringMatching(/panels\/logs -> .*panels\/timeline -> .*panels\/logs$/),
  ])
})

const rendererLayers = ['kit', 'stores', 'panels', 'screens', 'app']

test.each(rendererLayers)('renderer/%s may import the layers below it, and none above it', (layer) => {
  const path = `src/renderer/${layer}/runs/a.ts`
  const allowed = rendererLayers.filter(
    (other) =>
      importOffences([{ path, text: `import '../../${other}/runs/b.ts'` }], importTable).length === 0,
  )
  expect(allowed).toEqual(rendererLayers.slice(0, rendererLayers.indexOf(layer) + 1))
})

test('the renderer loads neither protocol code nor checkers', () => {
  expect(loadOffences(files, 'src/renderer/', loadableByRenderer)).toEqual([])
})

test.each(['src/renderer/', 'src/preload/'])(
  '%s does not load the table of channels and its guards',
  (folder) => {
    expect(loadOffences(files, folder, { 'src/contract/channels.ts': [] })).toEqual([])
  },
)

test('an indirect load is reported with its chain, and a type import is not', () => {
  const chain = [
    { path: 'src/renderer/a.ts', text: "import { b } from '../core/narrative/b.ts'" },
    { path: 'src/core/narrative/b.ts', text: "import { raft } from '../protocol/raft/machine.ts'" },
    { path: 'src/renderer/c.ts', text: "import type { Raft } from '../core/protocol/raft/state.ts'" },
    { path: 'src/core/protocol/raft/machine.ts', text: '' },
  ]
  expect(loadOffences(chain, 'src/renderer/', loadableByRenderer)).toEqual([
    'src/renderer/ must not load src/core/protocol/raft/machine.ts <- src/core/narrative/b.ts <- src/renderer/a.ts',
  ])
})

test('a protocol file with a new name is refused until it is listed', () => {
  const sources = [
    { path: 'src/renderer/a.ts', text: "import { elect } from '../core/protocol/zab/discovery.ts'" },
    { path: 'src/renderer/b.ts', text: "import { info } from '../core/protocol/zab/info.ts'" },
  ]
  expect(loadOffences(sources, 'src/renderer/', loadableByRenderer)).toEqual([
    'src/renderer/ must not load src/core/protocol/zab/discovery.ts <- src/renderer/a.ts',
  ])
})

test.each([
  ['src/core/base/hash.ts', "import { step } from '../model/step.ts'"],
  ['src/core/check/run/check-trace.ts', "import type { Cut } from '../../fault/partition.ts'"],
  ['src/core/model/clock.ts', "import { hrtime } from 'node:process'"],
  ['src/core/model/clock.ts', "import { ref } from 'vue'"],
  ['src/core/protocol/raft/step.ts', "import { view } from '../paxos/state.ts'"],
  ['src/core/protocol/raft/step.ts', "import { protocols } from '../registry.ts'"],
  ['src/core/protocol/raft/key-figures.ts', "import type { Run } from '../../narrative/narrated-run.ts'"],
  ['src/core/protocol/raft/step.ts', "import { step } from '../sharded-commit/machine.ts'"],
  ['src/core/protocol/sharded-commit/step.ts', "import { lastIndex } from '../raft/state.ts'"],
  ['src/core/protocol/sharded-commit/step.ts', "import { paxos } from '../paxos/machine.ts'"],
  ['src/core/protocol/raft/step.ts', "import { refuse } from '../_parts/atomic-commitment/votes.ts'"],
  [
    'src/core/protocol/_parts/atomic-commitment/votes.ts',
    "import { abort } from '../../two-phase-commit/termination.ts'",
  ],
  ['src/contract/api.ts', "import { check } from '../core/check/check.ts'"],
  ['src/contract/api.ts', "import { type Check, check } from '../core/check/check.ts'"],
  ['src/host/lab.ts', "import { app } from 'electron'"],
  ['src/host/lab.ts', "import { readFileSync } from 'node:fs'"],
  ['src/host/lab.ts', "import { openSqlite } from '../platform/node/sqlite.ts'"],
  ['src/core/model/clock.ts', "import { coreCount } from '#platform/threads.ts'"],
  ['src/host/lab.ts', "const page = await import('../renderer/main.ts')"],
  ['src/tools/queue/cli/bar.ts', "import { openQueue } from '../redis/queue.ts'"],
  ['src/server/index.ts', "const { openQueue } = await import('../tools/queue/redis/queue.ts')"],
  ['src/renderer/main.ts', "export { host } from '../host/host.ts'"],
  ['src/renderer/main.ts', "import { readFile } from 'node:fs'"],
  [
    'src/renderer/main.ts',
    "const worker = new Worker(new URL('../drivers/live/node/node.worker.ts', import.meta.url))",
  ],
  [
    'src/renderer/app/RunView.vue',
    '<script setup lang="ts">\nimport { x } from \'../../main/window.ts\'\n</script>',
  ],
  ['src/renderer/main.ts', "import manifest from '../../package.json'"],
  ['src/renderer/screens/runs/a.ts', "import type { B } from '../labs/b.ts'"],
  ['src/renderer/kit/a.ts', "import { apiClient } from '../api/api-client.ts'"],
  ['src/renderer/surprise/a.ts', "import { ref } from 'vue'"],
  ['src/host/labs/a.ts', "import type { B } from '../../tools/histories/host/b.ts'"],
  ['src/cli/bar.ts', "await import('../tools/systems/cli/b.ts')"],
  ['src/renderer/stores/tools.ts', "import '../../tools/systems/host/tool.ts'"],
  ['src/tools/systems/host/a.ts', "import '../../histories/host/b.ts'"],
  ['src/tools/histories/core/history/a.ts', "import 'node:fs'"],
  ['src/tools/histories/core/history/a.ts', "import '../../host/b.ts'"],
  ['src/tools/histories/renderer/stores/a.ts', "import 'node:fs'"],
  ['src/tools/histories/renderer/stores/a.ts', "import '../../host/b.ts'"],
  ['src/surprise/thing.ts', "import { ref } from 'vue'"],
])('refuses in %s: %s', (path, text) => {
  expect(importOffences([{ path, text }], importTable)).toHaveLength(1)
})

test.each([
  ['src/core/protocol/registry.ts', "import { raft } from './raft/machine.ts'"],
  [
    'src/core/protocol/two-phase-commit/step.ts',
    "import { refuse } from '../_parts/atomic-commitment/votes.ts'",
  ],
  [
    'src/core/protocol/raft/step.ts',
    "import type { Protocol } from '../contract.ts'\nimport { x } from './state.ts'",
  ],
  [
    'src/core/protocol/sharded-commit/step.ts',
    "import { raft } from '../raft/machine.ts'\nimport { Nested } from '../_parts/nested.ts'",
  ],
  ['src/contract/api.ts', "import type { Check } from '../core/check/check.ts'"],
  ['src/tools/queue/cli/bar.ts', "const { openQueue } = await import('../redis/queue.ts')"],
  ['src/host/tools.ts', "import '../tools/histories/host/tool.ts'"],
  ['src/tools/histories/host/a.ts', "import '../core/history/b.ts'\nimport '../../../host/run/c.ts'"],
  ['src/renderer/chart.ts', "import '@vueuse/core'\nimport { fold } from '../core/measure/fold.ts'"],
])('allows in %s: %s', (path, text) => {
  expect(importOffences([{ path, text }], importTable)).toEqual([])
})

test('an import cycle between zones is reported with its path', () => {
  const cycle = [
    { path: 'src/core/model/a.ts', text: "import '../trace/b.ts'" },
    { path: 'src/core/trace/b.ts', text: "import '../fault/c.ts'" },
    { path: 'src/core/fault/c.ts', text: "import type { A } from '../model/a.ts'" },
  ]
  expect(cycleOffences(cycle)).toEqual([
    'zones import each other in a ring: core/model -> core/trace -> core/fault -> core/model',
  ])
})

test.each([
  "export * from '../host/host.ts'",
  "type Host = import('../host/host.ts').Host",
  'await import(`../host/host.ts`)',
])('an offence is reported with its line, after non-ASCII text: %s', (statement) => {
  const text = `// ${'分布式系统'.repeat(20)}\n\n${statement}\n\n\n`
  expect(importOffences([{ path: 'src/renderer/main.ts', text }], importTable)).toEqual([
    expect.stringMatching(/^src\/renderer\/main\.ts:3 /),
  ])
})

test('a file with a syntax error is reported instead of being skipped', () => {
  expect(() => importOffences([{ path: 'src/host/a.ts', text: 'import {' }], importTable)).toThrow(
    'src/host/a.ts',
  )
})
