import type { ToolApi } from '../../../contract/channels.ts'
import { experimentFileOf, validExperiment } from '../../../host/experiments/experiment-text.ts'
import type { HostTool, ToolServices } from '../../../host/tools.ts'
import type { systemChannels } from '../contract/channels.ts'
import { ChosenAdapter } from './chosen-adapter.ts'
import { maelstromExperiment } from './maelstrom-experiment.ts'
import { maelstromSamples } from './maelstrom-samples.ts'
import { programLaunch } from './program-launch.ts'

export const systemsTool: HostTool = {
  start(services) {
    const adapter = new ChosenAdapter(services.options.adapter, services.options.chooseFile)
    return {
      api: systemsApi(adapter, services),
      describeSystem: async (file) => (await adapter.prepare(file)).experiment,
    }
  },
}

function systemsApi(
  adapter: ChosenAdapter,
  { options, workbench }: ToolServices,
): Pick<ToolApi, keyof typeof systemChannels> {
  return {
    'maelstrom.samples': async () => maelstromSamples(),
    'maelstrom.experiment': async (form) => maelstromExperiment(form),
    'maelstrom.chooseProgram': async () => options.chooseFile?.() ?? null,
    'system.adapter': async () => adapter.path,
    'system.choose': () => adapter.choose(),
    'system.experiment': async () => (await adapter.prepare({})).experiment,
    async 'system.test'(input) {
      const { experiment, launch } = await adapter.prepare({
        ...experimentFileOf(input),
        faults: [],
        storm: null,
      })
      const { planSystemTest, runSystemTest } = await import('./system-test.ts')
      const test = await planSystemTest(launch.path, experiment, {})
      return runSystemTest(test, async (round, roundLaunch) => {
        const session = await workbench.start(round, roundLaunch)
        if (!(await session.saved)) return null
        const { state, verdicts, measures } = session.frame
        return { experiment: state.experiment, verdicts: verdicts!, measures: measures! }
      })
    },
    async 'session.launch'(input, program) {
      const { experiment, launch } = programLaunch(validExperiment(input), program)
      return (await workbench.start(experiment, launch)).state
    },
    async 'session.launchSystem'(input) {
      const { experiment, launch } = await adapter.prepare(experimentFileOf(input))
      return (await workbench.start(experiment, launch)).state
    },
  }
}
