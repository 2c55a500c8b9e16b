/** Remembers the answers to "What would have prevented this?" while the app runs, so that a run's report can give them. */
import { canonicalJson } from '../../core/base/canonical-json.ts'
import type { Json } from '../../core/base/json.ts'
import type { RemedySearch } from '../../core/comparison/remedy.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { repeatableExperiment } from '../../core/experiment/run-experiment.ts'
import type { ReportDocument } from '../../core/report/document.ts'

const searchesMax = 50

export class TestedChanges {
  /** By experiment, the oldest first. */
  readonly #searches = new Map<string, RemedySearch>()

  add(experiment: Experiment, search: RemedySearch): void {
    this.#searches.delete(keyOf(experiment))
    this.#searches.set(keyOf(experiment), search)
    if (this.#searches.size > searchesMax) this.#searches.delete(this.#searches.keys().next().value!)
  }

  /** The document with the latest search for its run's experiment, if there was one. */
  readonly complete = (document: ReportDocument): ReportDocument => {
    if (this.#searches.size === 0) return document
    const remedies = this.#searches.get(keyOf(repeatableExperiment(document)))
    return remedies === undefined ? document : { ...document, remedies }
  }
}

/** A search is always simulated, and these fields do not change what it simulates. */
function keyOf({
  name: _name,
  notes: _notes,
  driver: _driver,
  deadlineMs: _deadline,
  format: _format,
  looseTargets: _looseTargets,
  ...rest
}: Experiment): string {
  return canonicalJson(JSON.parse(JSON.stringify(rest)) as Json)
}
