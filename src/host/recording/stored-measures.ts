import { guarded } from '../../contract/guard/guarded.ts'
import { measuresGuard } from '../../contract/guard/run-guard.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { Database } from '../../ground/database.ts'
import { measureRun } from './remeasure.ts'
import { metaOf, type RunContent } from './run-content.ts'

/** Earlier run file formats define availability differently and have no consistency measures. */
const currentSinceFormat = 3
const cachedMax = 200

const recomputed = new Map<string, Measures>()

interface OpenFile {
  readonly path: string
  readonly version: number
  readonly database: Database
  readonly content: RunContent
}

/** The measures of a run file. Those of an earlier format are computed from its trace, once; the file is not changed. */
export function storedMeasures({ path, version, database, content }: OpenFile): Measures {
  const meta = metaOf(database)
  if (version >= currentSinceFormat) return guarded(measuresGuard, JSON.parse(meta('measures')), 'measures')
  const key = `${meta('contentHash')} ${path}`
  const measures = recomputed.get(key) ?? measureRun(content.record.experiment, content.store().trace)
  if (recomputed.size >= cachedMax) recomputed.clear()
  recomputed.set(key, measures)
  return measures
}
