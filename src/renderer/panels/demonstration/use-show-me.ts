/**
 * The action of the "Show me" button. It starts a demonstration, a scripted run that shows what goes wrong without one of
 * a protocol's rules. The run in progress is saved, and errors are shown as notices.
 */
import type { DriverKind } from '../../../core/experiment/experiment.ts'
import { textbookCluster } from '../../../core/experiment/sandbox.ts'
import type { DemonstrationEntry } from '../../../core/lab/board/demonstration.ts'
import { ruleSwitches, type RuleSwitch } from '../../../core/narrative/rule-switches.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import '../../kit/text/node-words.ts'
import { t } from '../../kit/text/text.ts'
import { protocolTitle } from '../../stores/experiment/protocol-title.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { usePlace } from '../../stores/ui/place.ts'
import { useSettings } from '../../stores/ui/settings.ts'

export function demonstratedRule({ protocol, rule }: DemonstrationEntry): RuleSwitch {
  return ruleSwitches(protocolInfoOf({ protocol }), textbookCluster(protocol)).find(({ id }) => id === rule)!
}

export function useShowMe(): (
  entry: DemonstrationEntry,
  hasRule?: boolean,
  driver?: DriverKind,
) => Promise<void> {
  const editor = useEditor()
  const session = useSession()
  const settings = useSettings()
  const navigation = useNavigation()
  const place = usePlace()
  const notices = useNotices()

  return async (
    entry,
    hasRule = false,
    driver = settings.drivers.includes('live') ? 'live' : 'simulated',
  ) => {
    const { protocol, rule } = entry
    const { kind, title } = demonstratedRule(entry)
    // `hasRule` means that the protocol is correct. That is "with" a rule, but "without" an injected bug.
    const name = t(hasRule === (kind === 'rule') ? 'demonstration.with' : 'demonstration.without', {
      protocol: protocolTitle(protocol),
      title,
    })
    // The screen changes at once, and `tentatively` changes it back if the run cannot start.
    await place
      .tentatively(() => {
        navigation.go({ view: 'workbench' }, 'cluster')
        editor.closeRun()
        place.adjust({ source: { kind: 'current', experiment: { ...textbookCluster(protocol), name } } })
        return session.demonstrate({ protocol, rule, hasRule, name, driver })
      })
      .catch(notices.showError)
  }
}
