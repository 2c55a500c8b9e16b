import { onBeforeUnmount, onMounted } from 'vue'
import { axisKeys } from '../../kit/drawing/time-axis.ts'
import { useShownHistory } from './shown-history.ts'
import { nearestInAdjacentLane, neighbourInLane, endOfLane } from './lane-navigation.ts'

type KeyBindings = { readonly [key: string]: () => void }

/** Letter shortcuts work anywhere except in text fields. Returns the handler for the timeline's own keys. */
export function useHistoryKeys(): (event: KeyboardEvent) => void {
  const { history, view } = useShownHistory()
  /** Zooming centres on the focused operation, or else on the middle of the window. */
  const zoomCentre = (): number =>
    history.operations[view.focused ?? -1]?.call ?? (view.window.from + view.window.to) / 2
  const bindings: KeyBindings = {
    f: view.fit,
    e: view.showCounterexample,
    '[': () => view.stepCounterexample(-1),
    ']': () => view.stepCounterexample(1),
    ...axisKeys(view, zoomCentre),
  }

  function onGlobalKeydown(event: KeyboardEvent): void {
    const isTyping = event.target instanceof HTMLElement && event.target.closest(textInputSelector) !== null
    if (!isTyping && history.operations.length > 0) onKey(bindings, event)
  }

  onMounted(() => window.addEventListener('keydown', onGlobalKeydown))
  onBeforeUnmount(() => window.removeEventListener('keydown', onGlobalKeydown))
  return useTimelineKeys()
}

const textInputSelector = 'input, textarea, select, [role="menu"], [role="dialog"]'

/** Arrow keys move the focus between bars; with Shift they pan the timeline. */
function useTimelineKeys(): (event: KeyboardEvent) => void {
  const { view } = useShownHistory()

  /**
   * Moves the focus by one step. If nothing visible is focused, focuses the first counterexample operation or the first
   * bar.
   */
  function moveFocus(step: (from: number) => number | null): void {
    const { focused, lanes, marks } = view
    const isShown = focused !== null && lanes.laneOf[focused]! >= 0
    const to = isShown ? step(focused) : (marks.counterexample[0] ?? lanes.lanes[0]?.operations[0] ?? null)
    if (to !== null) view.focus(to)
  }

  const bindings: KeyBindings = {
    ArrowLeft: () => moveFocus((from) => neighbourInLane(view.lanes, from, -1)),
    ArrowRight: () => moveFocus((from) => neighbourInLane(view.lanes, from, 1)),
    ArrowUp: () => moveFocus((from) => nearestInAdjacentLane(view.lanes, from, -1)),
    ArrowDown: () => moveFocus((from) => nearestInAdjacentLane(view.lanes, from, 1)),
    Home: () => moveFocus((from) => endOfLane(view.lanes, from, 'first')),
    End: () => moveFocus((from) => endOfLane(view.lanes, from, 'last')),
    Escape: () => view.focus(null),
  }
  const shiftBindings: KeyBindings = {
    ArrowLeft: () => view.move(-1 / 8),
    ArrowRight: () => view.move(1 / 8),
  }
  return (event) => onKey(event.shiftKey ? { ...bindings, ...shiftBindings } : bindings, event)
}

function onKey(bindings: KeyBindings, event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const action = bindings[event.key.length === 1 ? event.key.toLowerCase() : event.key]
  if (action === undefined) return
  event.preventDefault()
  action()
}
