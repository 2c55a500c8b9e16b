import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import type { MessageMark, MessageSample } from '../../../contract/session.ts'
import { lab } from '../../api/lab.ts'
import { newest } from '../../kit/newest.ts'
import { useNotices } from '../../shell/notices.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useReplay } from '../stores/replay.ts'
import { useSession } from '../stores/session.ts'

/** What is on its way in the run on the bench, whether it goes on, is played again or stands still. */
export interface Travelling {
  /** Sent since the picture before. */
  readonly messages: ComputedRef<MessageSample>
  /** Of those before, the ones of whose end more is known now. */
  readonly retold: ComputedRef<readonly MessageMark[]>
  /** Seconds of the run in a second on the screen. */
  readonly speed: ComputedRef<number>
  /** What is on its way at the shown moment while time stands still; null: it goes on. */
  readonly standing: ComputedRef<readonly MessageMark[] | null>
}

/** More marks than these nobody can tell apart. */
const standingMax = 160

export function useTravelling(): Travelling {
  const bench = useWorkbench()
  const session = useSession()
  const replay = useReplay()
  const isReplay = computed(() => bench.mode === 'replay')
  const recorded = shallowRef<readonly MessageMark[]>([])

  const look = newest(async ({ id, atUs }: { readonly id: string; readonly atUs: number }) => {
    const question = { fromUs: atUs, untilUs: atUs, node: null, countMax: standingMax }
    const { sample } = await lab().request('runs.messages', id, question)
    // Another run was opened, or this one plays, while the answer was on its way.
    if (bench.runId === id && !replay.isPlaying) recorded.value = sample
  })
  watch(
    () => [replay.isPlaying ? null : bench.pastRunId, bench.nowUs] as const,
    ([id, nowUs], before) => {
      if (id !== before?.[0]) recorded.value = []
      if (id !== null) look({ id, atUs: Math.round(nowUs) }).catch(useNotices().complain)
    },
    { immediate: true },
  )

  const standing = computed(() => {
    const { pastUs } = bench
    // A light recording has no messages: of those, what frames told is all that there is.
    if (pastUs !== null && bench.isLight)
      return session.heard.filter(
        ({ sentUs, endUs }) => sentUs <= pastUs && (endUs === null || endUs > pastUs),
      )
    if (bench.isPast) return replay.isPlaying ? null : recorded.value
    if (bench.phase !== 'paused') return session.isOn ? null : []
    return session.heard.filter(({ fate }) => fate === null)
  })
  return {
    messages: computed(() => {
      if (isReplay.value) return replay.messages
      return bench.pastUs === null ? session.messages : { sample: [], of: 0 }
    }),
    retold: computed(() => (isReplay.value ? [] : session.retold)),
    speed: computed(() => (isReplay.value ? replay.speed : (session.state?.speed ?? 1))),
    standing,
  }
}
