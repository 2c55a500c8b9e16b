/**
 * The stages of a test run, in order. `check` stages count as one check each and run side by side, because each of
 * them keeps one processor busy; `vitest` and `playwright` stages are counted test by test from the runner's own
 * report. Stages that share their workers (`together`) are one run of the runner, so that no worker waits for the last
 * file of each of them. `needsBuild`: the stage tries the app as it was built, not its sources.
 */
export const testStages = [
  { name: 'types', kind: 'check', title: 'the source compiles' },
  { name: 'lint', kind: 'check', title: 'rules and layout' },
  { name: 'build', kind: 'check', title: 'the app bundles' },
  { name: 'tidy', kind: 'vitest', title: 'import table, purity, names', folders: ['tidy'], together: true },
  {
    name: 'unit',
    kind: 'vitest',
    title: 'unit and renderer',
    folders: ['unit', 'renderer'],
    together: true,
  },
  {
    name: 'protocol',
    kind: 'vitest',
    title: 'scenarios, conformance, storms',
    folders: ['protocol', 'storm'],
    together: true,
  },
  { name: 'runtime', kind: 'vitest', title: 'live threads and disks', folders: ['runtime'] },
  {
    name: 'package',
    kind: 'vitest',
    title: 'the main process and what is packed',
    folders: ['package'],
    needsBuild: true,
  },
  { name: 'e2e', kind: 'playwright', title: 'the app on a screen', folders: ['e2e'], needsBuild: true },
]
