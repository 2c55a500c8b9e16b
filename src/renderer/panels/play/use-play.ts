/** A learner's way through a saved play: along its script, away from it, and back. */
import { computed, ref, shallowRef, type ComputedRef, type Ref } from 'vue'
import type { Move } from '../../../core/lab/board/board.ts'
import {
  scriptedCount,
  startOfPlay,
  type PlayState,
  type PlayView,
} from '../../../core/lab/board/saved-play.ts'
import type { Choice } from '../../../core/model/display/guide.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { useQuery } from '../../stores/host/use-query.ts'

/** The learner's answer to the question that led to the current step. */
export interface GivenAnswer {
  readonly node: NodeId
  readonly choice: Choice
  readonly isRight: boolean
}

export interface PlayControl {
  readonly view: Readonly<Ref<PlayView | null>>
  readonly isBusy: Readonly<Ref<boolean>>
  readonly isAsking: ComputedRef<boolean>
  readonly isSideBySide: ComputedRef<boolean>
  /** Whether the learner has made a move that is not the script's. */
  readonly hasLeft: ComputedRef<boolean>
  readonly canGoBack: ComputedRef<boolean>
  readonly given: Readonly<Ref<GivenAnswer | null>>
  /** Whether the learner prefers the comparison to the board while a rule is switched. */
  readonly compares: Ref<boolean>
  readonly show: (change: Partial<PlayState>) => Promise<void>
  /** Opens the next step's question, or makes that step or the rest of it. */
  readonly advance: () => unknown
  readonly goTo: (step: number) => unknown
  /** Takes back the moves that are not the script's. */
  readonly returnToScript: () => unknown
  /** Makes this one move, even if it begins a longer step. */
  readonly take: (move: Move) => unknown
  readonly answer: (choice: Choice) => unknown
  readonly flip: (rule: string) => unknown
  readonly back: () => unknown
}

/** `onShown` is called once a new state is drawn, or is about to be. */
export function usePlay(
  load: (state: PlayState) => Promise<PlayView>,
  start: PlayState,
  onShown: () => unknown,
): PlayControl {
  const isQuestionOpen = ref(false)
  const compares = ref(true)
  const given = shallowRef<GivenAnswer | null>(null)
  /** Whether the question was opened by a click on the board, so that its answer makes only that move. */
  let answersOneMove = false
  /** For each step: those of its moves that were made before the click that completed it. Undo returns there. */
  const earlierMoves = new Map<number, readonly string[]>()

  const asked = shallowRef<{ readonly state: PlayState; readonly onLoaded?: (() => void) | undefined }>({
    state: start,
  })
  const {
    data,
    pending: isBusy,
    retry,
  } = useQuery(load, () => [asked.value.state], {
    subject: () => null,
    onData() {
      isQuestionOpen.value = answersOneMove = false
      given.value = null
      asked.value.onLoaded?.()
      onShown()
    },
  })
  const view = computed(() => data.value ?? null)
  const state = computed(() => view.value?.state ?? startOfPlay)
  const hasMoved = computed(() => state.value.step + state.value.moves.length > 0)
  const hasLeft = computed(
    () => view.value !== null && scriptedCount(view.value.play, state.value) < state.value.moves.length,
  )
  const hasQuestion = computed(() => Boolean(view.value?.question) && state.value.answer === null)
  /** A question waits until the caption before it has been read. */
  const isAsking = computed(() => {
    if (!hasQuestion.value) return false
    const hasWords = view.value?.play.script[state.value.step]?.text !== undefined || given.value !== null
    return isQuestionOpen.value || !hasWords
  })
  /** A switch does not act on the moves that lead to a given state. */
  const hasCompared = computed(() => (view.value?.play.given ? state.value.moves.length > 0 : hasMoved.value))
  const isSideBySide = computed(
    () =>
      state.value.answer !== null || (state.value.switched.length > 0 && compares.value && hasCompared.value),
  )
  const canGoBack = computed(() => hasMoved.value || isQuestionOpen.value || state.value.answer !== null)

  /** A move's name depends on the position, so a click that comes before the previous move is drawn is ignored. */
  async function show(change: Partial<PlayState>, onLoaded?: () => void): Promise<void> {
    if (isBusy.value) return
    asked.value = { state: { ...state.value, answer: null, ...change }, onLoaded }
    await retry()
  }

  function advance(): unknown {
    answersOneMove = false
    return hasQuestion.value ? openQuestion() : finishStep()
  }

  function openQuestion(): unknown {
    isQuestionOpen.value = true
    given.value = null
    return onShown()
  }

  function finishStep(onLoaded?: () => void): unknown {
    const { step, moves } = state.value
    earlierMoves.set(step + 1, moves)
    return show({ step: step + 1, moves: [] }, onLoaded)
  }

  function takeScripted(onLoaded?: () => void): unknown {
    const { step, moves } = state.value
    const scripted = view.value!.play.script[step + 1]!.moves
    if (moves.length + 1 === scripted.length) return finishStep(onLoaded)
    return show({ moves: scripted.slice(0, moves.length + 1) }, onLoaded)
  }

  function goTo(step: number): unknown {
    earlierMoves.clear()
    return show({ step, moves: [] })
  }

  function returnToScript(): unknown {
    return show({ moves: state.value.moves.slice(0, scriptedCount(view.value!.play, state.value)) })
  }

  function take(move: Move): unknown {
    compares.value = false
    if (move.text !== view.value?.next?.text) return show({ moves: [...state.value.moves, move.text] })
    answersOneMove = true
    return hasQuestion.value ? openQuestion() : takeScripted()
  }

  function answer(choice: Choice): unknown {
    const { node, key, playable } = view.value!.question!
    if (playable.includes(choice.id)) return show({ answer: choice.id })
    const noteAnswer = (): void => void (given.value = { node, choice, isRight: choice.id === key })
    return answersOneMove ? takeScripted(noteAnswer) : finishStep(noteAnswer)
  }

  function flip(rule: string): unknown {
    const { switched } = state.value
    const others = switched.filter((id) => id !== rule)
    return show(
      { switched: switched.includes(rule) ? others : [...others, rule] },
      () => (compares.value = true),
    )
  }

  function back(): unknown {
    const { step, moves, answer: chosen } = state.value
    if (chosen !== null) return show({}, () => (isQuestionOpen.value = true))
    if (moves.length > 0) return show({ moves: moves.slice(0, -1) })
    const isCaptionHidden = isQuestionOpen.value && view.value?.play.script[step]?.text !== undefined
    if (!isCaptionHidden) return step > 0 && show({ step: step - 1, moves: earlierMoves.get(step) ?? [] })
    isQuestionOpen.value = false
    return onShown()
  }

  return {
    view,
    isBusy,
    isAsking,
    isSideBySide,
    hasLeft,
    canGoBack,
    given,
    compares,
    show,
    advance,
    goTo,
    returnToScript,
    take,
    answer,
    flip,
    back,
  }
}
