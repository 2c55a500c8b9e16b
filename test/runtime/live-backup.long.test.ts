import { expect, test } from 'vitest'
import { isRoleNote } from '../../src/core/model/note.ts'
import { runExperiment } from '../../src/host/run/run-experiment.ts'
import { buildExperiment } from '../unit/experiment/budget-fixtures.ts'
import { useBundledThreads } from './bundled-threads.ts'

useBundledThreads()

test('in a live run, `backup` chooses a server that the view service has made a backup', async () => {
  const roles = new Map<string, string>()
  const hitRoles: (string | undefined)[] = []
  await runExperiment(
    buildExperiment({
      protocol: 'primary-backup',
      driver: 'live',
      // No failover happens by itself, so the one backup keeps its role however busy the machine is.
      config: { backups: 1, failover: 'manual' },
      durationSeconds: 600,
      faults: Array.from({ length: 600 }, (_, i) => ({
        kind: 'slow-disk',
        target: 'backup',
        delayMs: 1,
        atMs: 50 * i,
        untilMs: 50 * i + 1,
      })),
    }),
    {
      onEvent(event) {
        if (event.kind === 'noted' && isRoleNote(event.note)) roles.set(event.node, event.note.role)
        if (event.kind === 'injected') hitRoles.push(...event.targets.map((node) => roles.get(node)))
      },
      shouldFinish: () => hitRoles.length >= 8,
    },
  )
  expect(new Set(hitRoles)).toEqual(new Set(['primary-backup.role.backup']))
})
