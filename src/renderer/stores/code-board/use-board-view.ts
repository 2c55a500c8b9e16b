/** Keeps the board's view current while the user moves and edits, and replays the other plays after it. */
import { useTimeoutFn } from '@vueuse/core'
import { computed, ref, shallowReactive, shallowRef, watch } from 'vue'
import type {
  CodeBoardView,
  CodeReplay,
  CodeReplayRequest,
  KeptPlay,
  Refusal,
} from '../../../contract/code-board.ts'
import type { CodeFile } from '../../../contract/code.ts'
import type { Move } from '../../../core/lab/board/board.ts'
import type { Requirements } from '../../../core/lab/program.ts'
import { verbatim } from '../../../core/text/catalogue-text.ts'
import { apiClient } from '../../api/api-client.ts'
import { currentPlay, isSamePosition, withMoves, withPlay } from './kept-plays.ts'
import type { PlayStore } from './use-kept-plays.ts'
import { useQuery } from '../host/use-query.ts'

/** The code on the board. */
export interface BoardSubject extends CodeFile {
  /** Names the code, whose plays are kept under that name. */
  readonly owner: string
  readonly requirements: Requirements | null
  /** False for the code that a run carries, which is no edit of anything. */
  readonly isEditable: boolean
}

/** A view, with the play and the source that it is of. */
export interface ShownPlay {
  readonly view: CodeBoardView
  readonly play: KeptPlay
  readonly source: string
}

/** A single edit is replayed at once. While the user types, the board waits for a pause. */
const typingMs = 400

export function useBoardView(subject: () => BoardSubject | null, { kept, change }: PlayStore) {
  const shown = shallowRef<ShownPlay | null>(null)
  /** Why the editor's source does not load. The board then stays on the last one that did. */
  const refusal = shallowRef<Refusal | null>(null)
  /** The board shows the source before the edit. */
  const showsBefore = ref(false)
  /** By play, the end of its moves on the source that `replayed` names. */
  const replays = shallowReactive(new Map<string, CodeReplay>())
  const replayed = new Map<string, string>()
  let loaded: string | null = null
  let refused: string | null = null
  let wantedMove: Move | null = null
  let isMoving = false
  let isEditWaiting = false

  const play = computed(() => kept.value && currentPlay(kept.value))

  function requestOf({ file, requirements }: BoardSubject, source: string, of: KeptPlay): CodeReplayRequest {
    const { board, moves, found } = of
    return {
      file,
      source,
      requirements: requirements ?? of.requirements,
      board,
      moves,
      check: found?.check ?? null,
    }
  }

  function ask(code: BoardSubject, source: string, next: Move | null): Promise<CodeBoardView | Refusal> {
    const { moves, branch, at } = play.value!
    const { before } = kept.value!
    const compares = code.isEditable && next === null && before !== source
    const request = { ...requestOf(code, source, play.value!), moves: branch ?? moves, at }
    return apiClient()
      .request('code.view', { ...request, next: next?.text ?? null, before: compares ? before : null })
      .catch((error: Error): Refusal => ({ kind: 'refused', sentence: verbatim(error.message), line: null }))
  }

  async function update(): Promise<void> {
    const [code, asked, next] = [subject(), play.value, wantedMove]
    wantedMove = null
    if (code === null || asked === null) return
    const { before } = kept.value!
    const isStale = (): boolean => subject()?.owner !== code.owner || !isSamePosition(play.value, asked)
    const sources = showsBefore.value ? [before] : [code.source, loaded, before]
    for (const source of new Set(sources)) {
      if (source === null || source === refused) continue
      const view = await ask(code, source, next)
      // The answer to an edit that the user has gone on with would only flash by.
      if (isStale() || (next === null && subject()?.source !== code.source)) return
      if (source === code.source) {
        refusal.value = view.kind === 'refused' ? view : null
        refused = view.kind === 'refused' && view.line !== null ? source : null
      }
      if (view.kind === 'refused') continue
      if (!showsBefore.value) loaded = source
      const moved = next === null ? play.value! : withMoves(play.value!, view.moves, view.at)
      shown.value = { view, play: moved, source }
      if (next !== null) change((all) => ({ ...withPlay(all, moved), before: source }))
      return void replayOthers()
    }
    shown.value = null
  }

  /** One request for each play, so that a move waits for at most one of them. */
  async function replayEach(): Promise<void> {
    for (const other of kept.value?.plays ?? []) {
      const [code, source] = [subject(), loaded]
      if (code === null || source === null) return
      const key = `${other.moves.length} ${source}`
      if (other.board === null || replayed.get(other.id) === key) continue
      replays.delete(other.id)
      const replay = await apiClient().request('code.replay', requestOf(code, source, other))
      if (replay.kind !== 'replayed' || loaded !== source) return
      replayed.set(other.id, key)
      replays.set(other.id, replay)
    }
  }

  const whileOpen = (): [] | null => (subject() === null ? null : [])
  const perOwner = { subject: () => subject()?.owner }
  const { pending: isBusy, retry: refresh } = useQuery(update, whileOpen, perOwner)
  const { retry: replayOthers } = useQuery(replayEach, whileOpen, { ...perOwner, isLong: true })

  const typing = useTimeoutFn(() => isEditWaiting && void refresh(), typingMs, { immediate: false })
  watch([() => subject()?.source, () => subject()?.isEditable], () => {
    showsBefore.value = false
    refused = null
    isEditWaiting = typing.isPending.value
    if (!isEditWaiting) void refresh()
    typing.start()
  })
  watch([play, showsBefore], ([now], [, wasBefore]) => {
    const old = shown.value
    if (old === null || !isSamePosition(old.play, now) || showsBefore.value !== wasBefore) void refresh()
    else if (old.play !== now) shown.value = { ...old, play: now! }
  })
  watch(
    () => subject()?.owner,
    () => {
      shown.value = refusal.value = loaded = refused = null
      replays.clear()
      replayed.clear()
    },
    { flush: 'sync' },
  )

  /** A move's text depends on the position, so a click that comes before the previous one is drawn is ignored. */
  function take(move: Move): void {
    if (isMoving || !isSamePosition(shown.value?.play ?? null, play.value)) return
    wantedMove = move
    isMoving = true
    void refresh().finally(() => (isMoving = false))
  }

  return { play, shown, refusal, showsBefore, isBusy, replays, take }
}
