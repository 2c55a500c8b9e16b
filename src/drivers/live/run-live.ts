import { Refusal } from '../../contract/refusal.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { NodeId } from '../../core/model/identity.ts'
import { phrase } from '../../core/model/sentence.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { refuseWhenStopped } from '../../platform/event-loop.ts'
import type { DriverEnd, RunOptions, RunTrace } from '../driver.ts'
import type { TraceSink } from '../trace-sink.ts'
import { LiveRun } from './live-run.ts'
import { temporaryFolder } from '#platform/folders.ts'

/** Carries a live run out on the caller's thread, as the bench does without anybody's hands. */
export async function runLive(experiment: Experiment, options: RunOptions): Promise<RunTrace> {
  const { onProgress, onNodesStopped, signal, diskPagesMax } = options
  const { path, remove } = temporaryFolder()
  const events: TraceEvent[] = []
  const sentences = new Set<string>()
  const stoppedNodes = new Set<NodeId>()
  const trace: TraceSink = {
    take(some) {
      for (const event of some) events.push(event)
      options.onLiveEvents?.(some)
    },
    end: () => undefined,
  }
  let isFinishing = false
  let starting: Promise<LiveRun> | null = null
  try {
    refuseWhenStopped(signal)
    const end = await new Promise<DriverEnd>((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(new Refusal(phrase`The run was stopped.`)))
      starting = LiveRun.start(experiment, { path, pagesMax: diskPagesMax }, trace, {
        onFrame({ nowUs, problems }) {
          for (const { node, sentence } of problems) {
            stoppedNodes.add(node)
            // Some come without their point.
            sentences.add(sentence.replace(/[^.]$/, '$&.'))
          }
          onProgress?.({ phase: 'running', nowUs, eventCount: events.length, check: null })
          if (isFinishing || options.shouldFinish?.() !== true) return
          isFinishing = true
          starting?.then((run) => run.finish()).catch(reject)
        },
        onEnd: resolve,
        onFailure: (problem) => reject(new Error(problem)),
      })
      starting.catch(reject)
    })
    if (sentences.size > 0)
      onNodesStopped?.({ sentences: [...sentences], servedOn: isServedWithout(stoppedNodes, events) })
    const {
      durationUs,
      experiment: { durationSeconds },
    } = end
    if (durationSeconds === experiment.durationSeconds) return { events, durationUs }
    return { events, durationUs, experiment: { ...experiment, durationSeconds } }
  } catch (error) {
    throw error instanceof Refusal ? error : new Refusal([...sentences, (error as Error).message].join(' '))
  } finally {
    await stopped(starting)
    remove()
  }
}

/** What was stopped while it began is stopped when it has begun. */
async function stopped(starting: Promise<LiveRun> | null): Promise<void> {
  const run = await starting?.catch(() => null)
  await run?.stop()
}

/** Whether anybody who asked after the last of these nodes had stopped was answered. */
function isServedWithout(nodes: ReadonlySet<NodeId>, events: readonly TraceEvent[]): boolean {
  const stop = events.findLastIndex((event) => event.kind === 'crashed' && nodes.has(event.node))
  const asked = new Set<string>()
  return events.slice(stop + 1).some((event) => {
    if (event.kind === 'invoked') asked.add(`${event.client} ${event.op}`)
    return event.kind === 'completed' && event.outcome === 'ok' && asked.has(`${event.client} ${event.op}`)
  })
}
