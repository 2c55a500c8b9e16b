import { withoutLivenessMonitor } from '../../../core/experiment/all-faults.ts'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { currentLanguage } from '../../kit/text.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useSettings } from '../ui/settings.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useEditor } from '../run/editor.ts'
import { sandboxOf, textbookCluster } from '../../../core/experiment/sandbox.ts'
import { sandboxName } from '../experiment/sandbox-name.ts'
import { usePlace } from '../ui/place.ts'

export interface Sandbox {
  /** Starts a sandbox, by default of Raft, and opens the workbench. */
  readonly start: (protocol?: string) => Promise<void>
  /** Starts the cluster of the shown run as a sandbox. */
  readonly keepRunning: () => Promise<void>
}

/** Starts clusters that run until they are stopped, in the Cluster view. The draft is not touched; errors are shown as notices. */
export function useSandbox(): Sandbox {
  const workbench = useWorkbench()
  const editor = useEditor()
  const settings = useSettings()
  const navigation = useNavigation()
  const place = usePlace()
  const notices = useNotices()

  async function run(cluster: Experiment): Promise<void> {
    // The web edition has no live driver.
    const isLive = settings.drivers.includes('live') && cluster.nodes <= driverCapabilities.live.nodesMax
    const driver = isLive ? 'live' : 'simulated'
    await place
      .tentatively(() => {
        navigation.go({ view: 'workbench' }, 'cluster')
        return editor.start({ ...sandboxOf(withoutLivenessMonitor(cluster)), driver }, false)
      })
      .catch(notices.showError)
  }

  return {
    start(protocol = 'raft') {
      const cluster = textbookCluster(protocol)
      return run({ ...cluster, name: sandboxName(cluster, currentLanguage.value) })
    },
    keepRunning: () => run(workbench.wholeExperiment),
  }
}
