/** The two lines above the topology, at the playhead. */
import { computed, type ComputedRef } from 'vue'
import { eventHeading, reasonAt, violationAt, type NodeReason } from '../../../core/narrative/heading.ts'
import { currentKeyEvents, headingEvent } from '../../../core/narrative/heading-events.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import { indexAfter } from '../../kit/index-after.ts'
import { stable } from '../../kit/stable.ts'
import { localize, t } from '../../kit/text.ts'
import { useDataAnswer } from '../../stores/run/data-answer.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useInFlight } from '../../stores/run/in-flight.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useActivities } from '../topology/use-activities.ts'
import { useHeld } from './use-held.ts'
import { useRequestHeading } from './use-request-heading.ts'

export interface Heading {
  readonly title: string
  /** The user's own requests that the title names. */
  readonly requests: readonly string[]
  /** The node whose words the line is. */
  readonly speaker: string | null
  readonly line: string
}

/** What the first line is about. */
interface Subject {
  readonly id: string
  readonly title: string
  readonly requests?: readonly string[]
  readonly sinceUs: number
  readonly node?: string | undefined
  /** It takes the place of a node's reason. */
  readonly line?: string
}

/** A key event or reason is still news for this long: on the wall clock, and at least in run time. */
const news = { wallUs: 2_000_000, runUs: 150_000 }

const titleOf = (text: CatalogueText): string => localize(text, { fullStop: false })

export function useHeading(): ComputedRef<Heading> {
  const workbench = useWorkbench()
  const editor = useEditor()
  const data = useDataAnswer()
  const inFlight = useInFlight()
  const request = useRequestHeading()
  const activities = useActivities()

  const isPlaying = computed(() => workbench.isPlaying)
  const speed = computed(() => workbench.speed)
  const newsUs = computed(() => Math.max(news.runUs, news.wallUs * speed.value))
  const playhead = computed(() => {
    const { protocol: info, nowUs, hasRun } = workbench
    const { config } = workbench.experiment
    const nodes = workbench.nodes
      .filter(({ isUnstarted }) => isUnstarted !== true)
      .map((frame) => ({ ...frame, ...activities.value.get(frame.node) }))
    const isFast = isPlaying.value && speed.value >= 1
    return info === null || !hasRun || nodes.length === 0 ? null : { info, config, nowUs, nodes, isFast }
  })
  const eventCount = computed(() => indexAfter(workbench.feedEvents, workbench.nowUs))
  const events = computed(() => {
    const narrated = workbench.feedEvents.slice(0, eventCount.value)
    const keys = workbench.protocol === null ? [] : currentKeyEvents(workbench.protocol, narrated)
    return { keys, latest: headingEvent(keys, narrated) }
  })
  // A key event goes at once when it is no longer true, and a note of the routine when a key event comes.
  const event = useHeld(
    () => events.value.latest,
    (shown) => {
      const { keys, latest } = events.value
      if (shown === null || latest === null || !isPlaying.value || shown.timeUs > workbench.nowUs)
        return false
      return keys.includes(shown) || !keys.includes(latest)
    },
  )

  const subject = computed((): Subject | null => {
    if (playhead.value === null) return null
    const { state, checks } = data.answer
    const decisive = state === 'wrong' || state === 'lost' ? checks : []
    const violation = violationAt(workbench.verdicts ?? [], playhead.value, decisive)
    const keyUs = events.value.keys.at(-1)?.timeUs ?? 0
    const own = request.value
    if (own !== null && own.untilUs >= Math.max(keyUs, violation?.atUs ?? 0))
      return { id: `request ${own.sinceUs}`, title: own.text, requests: own.requests, sinceUs: own.sinceUs }
    if (violation !== null && (violation.atUs >= keyUs || workbench.nowUs - keyUs > newsUs.value)) {
      const { text, explanation, atUs } = violation
      return { id: 'violation', title: titleOf(text), line: localize(explanation), sinceUs: atUs }
    }
    const { step } = inFlight
    // A narrated event takes precedence over the step that caused it.
    if (step !== null && (workbench.feedEvents.at(-1)?.timeUs ?? 0) <= step.sinceUs)
      return { id: 'step', title: titleOf(step.description), sinceUs: step.sinceUs }
    const shown = event.value
    return {
      id: `event ${shown?.seq}`,
      title: titleOf(eventHeading(shown, playhead.value)),
      sinceUs: shown?.timeUs ?? 0,
      node: shown !== null && 'node' in shown ? shown.node : undefined,
    }
  })

  /** A node's reason may be outdated once this changes: the heading above it, the node's role, or what it has decided. */
  function contextOf(id: string): string {
    const view = workbench.nodes.find(({ node, up }) => up && node === id)?.view
    const decided = playhead.value?.isFast ? null : view?.progress.decided
    return [subject.value?.id, subject.value?.title, view?.role, view?.epoch, decided].join()
  }
  const latestReason = stable((): (NodeReason & { readonly context: string }) | null => {
    if (playhead.value === null || subject.value === null) return null
    const { sinceUs, node } = subject.value
    const { step } = inFlight
    const window = { sinceUs: Math.max(sinceUs, step?.sinceUs ?? 0), keyUs: newsUs.value, node }
    const found = reasonAt(playhead.value, window)
    return found && { ...found, context: contextOf(found.node) }
  })
  const reason = useHeld(
    () => latestReason.value,
    (shown) => isPlaying.value && shown !== null && shown.context === contextOf(shown.node),
  )

  return stable((): Heading => {
    const plain = (title: string, line = ''): Heading => ({ title, requests: [], speaker: null, line })
    if (workbench.phase === 'failed') return plain(t('heading.failed'), workbench.report?.problem ?? '')
    if (subject.value !== null) {
      const { title, requests = [], line } = subject.value
      if (line !== undefined || reason.value === null) return { ...plain(title, line), requests }
      return { title, requests, speaker: reason.value.node, line: localize(reason.value.text) }
    }
    const count = workbench.ids.length
    if (workbench.hasRun) return plain(t('heading.starting', { count }))
    const isInvalid = editor.problems.length + Object.keys(editor.rejected).length > 0
    return isInvalid
      ? plain(t('heading.invalid'), t('heading.correct'))
      : plain(t('heading.ready', { count }), t('heading.press'))
  })
}
