import type { CampaignPlan, GridAxis } from '../../../src/contract/campaign.ts'
import { baselineOf } from '../../../src/core/experiment/deadline.ts'
import {
  experimentByMeaning,
  withRecoveryTime,
  type RecordedMoves,
} from '../../../src/core/experiment/run-experiment.ts'
import type { CatalogueText } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { campaignComparison } from '../../../src/host/campaigns/campaign-comparison.ts'
import { CampaignFile } from '../../../src/host/campaigns/campaign-file.ts'
import { seedExperiment, newCells } from '../../../src/host/campaigns/cells.ts'
import { seedResult } from '../../../src/host/campaigns/seed-result.ts'

const english = (text: CatalogueText): string => formatText(text, 'en')

/** Repeats a run by its meaning, on this thread. */
export function whatIf(run: RecordedMoves, path: string, values: GridAxis['values'], seedCount = 20) {
  const asked: CampaignPlan = {
    experiment: withRecoveryTime(experimentByMeaning(run)),
    source: '',
    grid: [{ path, values }],
    seeds: { from: 1, upTo: seedCount },
    swarm: false,
    byMeaning: true,
  }
  const { plan, cells } = newCells(asked)
  const problems = new Map(
    cells.flatMap(({ problem }, i) => (problem === null ? [] : [[i, problem] as const])),
  )
  const file = CampaignFile.create(null, plan, 'test', problems)
  const baselines = cells.map(({ experiment }) => experiment && baselineOf(experiment))
  const deadlineMs = Math.max(...baselines.map((baseline) => baseline?.deadlineMs ?? 0))
  for (const [i, cell] of cells.entries())
    for (let seed = 1; seed <= seedCount && cell.problem === null; seed++)
      file.add(i, seed, seedResult(seedExperiment(cell, seed, plan), { ...baselines[i]!, deadlineMs }))
  const comparison = campaignComparison(file)
  const rows = comparison.rows.map((row, i) => ({
    ...row,
    experiment: cells[i]!.experiment,
    measures: file.seedsOf(i).map(({ measures }) => measures),
    problem: row.problem && english(row.problem),
    hits: row.setup?.hits.map(english),
    notes: row.setup?.notes.map(english),
    exclusion: row.setup?.exclusion ? english(row.setup.exclusion) : null,
  }))
  file.close()
  return { comparison, rows, plan }
}
