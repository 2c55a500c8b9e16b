/** The channels with which a student saves and tests the code of a programming step. */
import type { AppApi } from '../../contract/channels.ts'
import type { CodeService } from '../code/code-service.ts'
import type { LabRegistry } from './lab-registry.ts'
import type { LabProgressStore } from './progress/lab-progress.ts'

export type ProgramsApi = Pick<AppApi, 'labs.saveCode' | 'labs.testCode'>

export function programsApi(
  registry: LabRegistry,
  progress: LabProgressStore,
  service: CodeService,
): ProgramsApi {
  return {
    'labs.saveCode': async (id, stepId, source, seen) => {
      const { lab, step } = registry.step(id, stepId, ['programming'])
      return progress.saveDraft(lab, step, source, seen)
    },
    'labs.testCode': async (id, stepId, source) => {
      const { lab, step } = registry.step(id, stepId, ['programming'])
      const result = await service.testStep(step, source)
      if (result?.kind === 'tested') progress.onTested(lab, stepId, source, result.verdict === 'ok')
      return result
    },
  }
}
