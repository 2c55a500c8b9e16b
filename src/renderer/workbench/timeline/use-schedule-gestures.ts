/** Dragging of scheduled faults on the time axis. */
import { computed, type ComputedRef } from 'vue'
import type { Fault } from '../../../core/model/fault.ts'
import { useDraft } from '../../experiment/draft.ts'
import { useWorkbench } from '../stores/workbench.ts'
import type { FaultBand } from './fault-bands.ts'
import { useTimeView } from './time-view.ts'

export interface ScheduleGestures {
  /** Only the preview of a draft can be edited. */
  readonly canMove: ComputedRef<boolean>
  readonly take: (event: PointerEvent, band: FaultBand) => void
  readonly move: (event: PointerEvent) => void
  readonly release: () => void
}

/** Within this distance of an end, dragging resizes a fault instead of moving it. */
const edgePx = 6

export function useScheduleGestures(): ScheduleGestures {
  const workbench = useWorkbench()
  const draft = useDraft()
  const view = useTimeView()
  let held: {
    readonly band: FaultBand
    readonly faults: readonly Fault[]
    readonly x: number
    readonly msPerPx: number
    readonly grip: 'begin' | 'end' | 'whole'
  } | null = null

  function take(event: PointerEvent, band: FaultBand): void {
    if (event.button !== 0) return
    const bar = event.currentTarget as HTMLElement
    const { left, right } = bar.getBoundingClientRect()
    const grip = event.clientX - left < edgePx ? 'begin' : right - event.clientX < edgePx ? 'end' : 'whole'
    const msPerPx = view.lengthUs / 1000 / bar.parentElement!.clientWidth
    held = { band, faults: draft.experiment.faults, x: event.clientX, msPerPx, grip }
    bar.setPointerCapture(event.pointerId)
  }

  function move(event: PointerEvent): void {
    if (held === null) return
    const { band, faults, grip } = held
    const byMs = (event.clientX - held.x) * held.msPerPx
    // Faults that start and end together share one bar.
    const isIt = ({ kind, atMs, untilMs }: Fault): boolean =>
      kind === band.kind &&
      atMs * 1000 === band.fromUs &&
      (untilMs === null ? workbench.endUs : untilMs * 1000) === band.toUs
    const edit = (): void =>
      draft.set({ faults: faults.map((fault) => (isIt(fault) ? moved(fault, byMs, grip) : fault)) })
    // A whole drag is one undo step.
    if (draft.experiment.faults === faults) edit()
    else draft.amend(edit)
  }

  function moved(fault: Fault, byMs: number, grip: 'begin' | 'end' | 'whole'): Fault {
    const { atMs, untilMs } = fault
    const lastMs = draft.experiment.durationSeconds * 1000
    const endMs = untilMs ?? lastMs
    const within = (ms: number, from: number, to: number): number =>
      Math.max(from, Math.min(to, Math.round(ms / stepMs) * stepMs))
    if (grip === 'begin') return { ...fault, atMs: within(atMs + byMs, 0, endMs - stepMs) }
    if (grip === 'end') return { ...fault, untilMs: within(endMs + byMs, atMs + stepMs, lastMs) }
    const begin = within(atMs + byMs, 0, lastMs - (untilMs === null ? stepMs : endMs - atMs))
    return { ...fault, atMs: begin, untilMs: untilMs === null ? null : begin + endMs - atMs }
  }

  function release(): void {
    held = null
  }

  return { canMove: computed(() => workbench.mode === 'empty'), take, move, release }
}

/** Dragging snaps to this step. */
const stepMs = 100
