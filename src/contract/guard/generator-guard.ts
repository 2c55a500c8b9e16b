import * as v from 'valibot'
import { generatorVersions } from '../../core/model/settings/generator.ts'
import { describeValue, problem } from './field.ts'

export const generatorGuard = v.picklist(generatorVersions, (issue) =>
  problem('campaigns.unknownGenerator', {
    input: describeValue(issue.input),
    latest: generatorVersions.at(-1)!,
  }),
)
