/** A user's code on the board: the play that is shown, the plays that are kept, and the failures that tests find. */
import { until } from '@vueuse/core'
import { computed, proxyRefs, ref, shallowRef } from 'vue'
import type { FoundPlay, KeptPlay } from '../../../contract/code-board.ts'
import { apiClient } from '../../api/api-client.ts'
import '../../kit/text/code-board-words.ts'
import { t } from '../../kit/text/text.ts'
import { useNotices } from '../ui/notices.ts'
import { emptyPlay, namedPlaysMax, playOf, undone, withFailure, withPlay } from './kept-plays.ts'
import { useBoardView, type BoardSubject } from './use-board-view.ts'
import { useKeptPlays, type PlayStore } from './use-kept-plays.ts'
import { readShorterPlay } from './found-run.ts'
import { useQuery } from '../host/use-query.ts'

export type CodeBoardControl = ReturnType<typeof useCodeBoard>

/** `subject` is null while the board is closed. No code runs then. */
export function useCodeBoard(subject: () => BoardSubject | null) {
  const notices = useNotices()
  const store = useKeptPlays(() => subject()?.owner ?? null)
  const { kept, change } = store
  const board = useBoardView(subject, store)
  const { play, shown } = board
  const openingCount = ref(0)
  const failureCount = ref(0)
  /** The line that the user has asked to see. Each request is a new object. */
  const wantedLine = shallowRef<{ readonly line: number } | null>(null)

  const edit = (changed: KeptPlay): void => change((all) => withPlay(all, changed))
  const select = (id: string): void => change((all) => ({ ...all, current: id }))
  /** False if the board was closed first. */
  async function isRead(): Promise<boolean> {
    await until(() => kept.value !== null || subject() === null).toBe(true)
    return kept.value !== null
  }

  async function opening(work: () => Promise<void>): Promise<void> {
    openingCount.value++
    await notices.attempt(async () => (await isRead()) && work())
    openingCount.value--
  }

  /** Shows a failed run as a play. One that is already kept opens as the user left it. */
  async function showFailure(run: string, check: string | null): Promise<void> {
    failureCount.value++
    await opening(async () => {
      await selectFailure(run, check)
      // Until it is replayed, the view is still that of the previous play.
      await until(() => shown.value?.play.id === play.value?.id || board.refusal.value !== null).toBe(true)
    })
    failureCount.value--
  }

  async function selectFailure(run: string, check: string | null): Promise<void> {
    const known = kept.value!.plays.find(({ found }) => found?.run === run)
    if (known !== undefined) return select(known.id)
    const { owner } = subject()!
    const found = await apiClient().request('code.findPlay', run, check)
    if (subject()?.owner === owner) change((all) => withFailure(all, found))
  }

  /** Keeps the moves up to the present position as a new play. */
  function keep(name: string): void {
    const { view, play: from } = shown.value!
    if (kept.value!.plays.filter((other) => other.name !== null).length >= namedPlaysMax)
      return notices.showError(t('codeBoard.tooManyPlays', { count: namedPlaysMax }))
    const moves = view.moves.slice(0, view.at)
    const id = `kept-${Date.now()}`
    edit({ ...from, branch: null, at: from.moves.length })
    edit({
      ...emptyPlay,
      id,
      name,
      board: view.board,
      requirements: from.requirements,
      moves,
      at: moves.length,
    })
    select(id)
  }

  function remove(removed: KeptPlay): void {
    const { owner } = subject()!
    change((all) => ({
      ...all,
      plays: all.plays.filter(({ id }) => id !== removed.id),
      current: all.current === removed.id ? emptyPlay.id : all.current,
    }))
    const undo = { label: t('editor.undo'), run: () => subject()?.owner === owner && edit(removed) }
    notices.notify(t('codeBoard.removed'), undo)
  }

  return proxyRefs({
    ...board,
    ...useShrinking(store, play, subject),
    plays: computed(() => kept.value?.plays ?? []),
    /** The editor's source. */
    source: computed(() => subject()?.source ?? ''),
    isOpen: computed(() => subject() !== null),
    isOpening: computed(() => openingCount.value > 0),
    isOpeningFailure: computed(() => failureCount.value > 0),
    wantedLine,
    showFailure,
    showEmpty: () => opening(async () => select(emptyPlay.id)),
    showLine: (line: number): void => void (wantedLine.value = { line }),
    toggleBefore: (): void => void (board.showsBefore.value = !board.showsBefore.value),
    select,
    keep,
    remove,
    go: (at: number): void => edit({ ...play.value!, at }),
    undo(): void {
      if (play.value !== null) edit(undone(play.value))
    },
    /** Drops the user's own moves. */
    reset: (): void => edit({ ...play.value!, branch: null, at: play.value!.moves.length }),
  })
}

/** A play of this length can be followed, and the user may be doing so. Fewer moves are then only offered. */
const readableMovesMax = 40

/** Looks for fewer moves while a failure is on the board. They replace a long play unless the user is working on it. */
function useShrinking(
  { kept, change }: PlayStore,
  play: { readonly value: KeptPlay | null },
  subject: () => BoardSubject | null,
) {
  const shorter = shallowRef<FoundPlay | null>(null)
  const { pending: isShrinking, retry: goOn } = useQuery(
    readShorterPlay,
    () => (play.value?.found?.isMinimal === false ? [play.value.found.run, play.value.found.check] : null),
    { onData: consider, isLong: true },
  )

  function showShorter(): void {
    const found = shorter.value!
    shorter.value = null
    change((all) => withPlay(all, playOf(found)))
  }

  function consider(found: FoundPlay | null): void {
    if (found === null) return
    if (!found.isMinimal) void goOn()
    const now = play.value!
    if (found.moves.length >= now.moves.length) {
      const done = { ...now, found: { ...now.found!, isMinimal: true } }
      if (found.isMinimal) change((all) => withPlay(all, done))
      return
    }
    shorter.value = found
    const isUntouched = now.branch === null && now.at === (found.kind === 'liveness' ? 0 : now.moves.length)
    // Showing a long play takes time from the search.
    const isWorthIt =
      now.moves.length > readableMovesMax && (found.isMinimal || 2 * found.moves.length <= now.moves.length)
    if (isWorthIt && isUntouched && kept.value!.before === subject()!.source) showShorter()
  }
  const offered = computed(() => (shorter.value?.run === play.value?.found?.run ? shorter.value : null))
  return { shorter: offered, isShrinking, showShorter }
}
