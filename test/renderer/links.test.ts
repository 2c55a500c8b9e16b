import { expect, test } from 'vitest'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useLinks } from '../../src/renderer/app/navigation/use-links.ts'
import { t } from '../../src/renderer/kit/text/text.ts'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { useStageView } from '../../src/renderer/stores/run/stage-views.ts'
import { useSettings } from '../../src/renderer/stores/ui/settings.ts'
import { inSetup, installApp } from './mounted.ts'
import { useFollowLink } from '../../src/renderer/app/navigation/use-follow-link.ts'
import { fakeApp } from './fake-app.ts'

test.each([
  ['logs', 'timeline'],
  ['cluster', 'cluster'],
])('an address with a time and no tab, with the stored view %s, opens the tab %s', async (stored, tab) => {
  installApp(fakeApp({ 'runs.list': async () => [] }))
  useSettings().settings = { ...useSettings().settings, layout: { face: stored } }
  await inSetup(useFollowLink)('#run=one&at=2')
  expect(useStageView().view).toBe(tab)
})

test('a link to an invalid draft is refused in the same words as a run of it', async () => {
  installApp()
  useNavigation().go({ view: 'workbench' })
  useDraft().set({ faults: [{ kind: 'crash', target: 'n1', atMs: 2_000, untilMs: 1_000 }] })
  await inSetup(useLinks).copy()
  expect(useNotices().notices[0]!.text).toMatch(/^Correct the invalid values first: Crash/)
})

test('a link to a draft without a name carries the name that its run would get', async () => {
  const app = installApp()
  useNavigation().go({ view: 'workbench' })
  useDraft().set({ name: '' })
  await inSetup(useLinks).copy()
  const [sent] = app.calls.find(({ channel }) => channel === 'experiments.link')!.parameters
  expect(sent).toMatchObject({ name: t('bench.unnamed') })
})
