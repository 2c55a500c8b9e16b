import { nodeIds } from '../../core/model/identity.ts'
import { cardOf } from '../../core/protocol/cards.ts'
import { historyOf } from '../../core/trace/history.ts'
import { narrate } from '../../core/words/narration.ts'
import { brokenPromises, noticedOf } from '../../core/words/story-proof.ts'
import { storyOf, type Story } from '../../core/words/story.ts'
import type { RecordedRun } from './recorded-run.ts'

/** The summary of a run whose trace is in memory. */
export function storyOfRun({ experiment, events, measures, verdicts, durationUs }: RecordedRun): Story {
  const card = cardOf(experiment.protocol)
  const places = noticedOf(brokenPromises(card, verdicts))?.witness.operations ?? []
  const history = places.length === 0 ? [] : historyOf(events)
  return storyOf({
    card,
    nodes: nodeIds(experiment.nodes),
    story: events.filter((event) => narrate(event, (note, node) => card.explain(note, node)).length > 0),
    endUs: durationUs,
    measures,
    verdicts,
    proof: places.flatMap((place) => history[place] ?? []),
  })
}
