import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import type { NodeId } from '../../core/model/identity.ts'
import { lab } from '../api/lab.ts'
import { newest } from '../kit/newest.ts'
import { useBench } from './bench.ts'
import { useStory } from './story.ts'

/** What each node holds for the key in question at a moment; a node that holds nothing has an empty text. */
export type HeldValues = ReadonlyMap<NodeId, string>

/**
 * For a run in which somebody read what was not there any more: the key, and what the nodes held for it at each of the moments.
 * They are stepped there one after the other, so the pictures fill from left to right.
 */
export function useHeldValues(): {
  readonly key: ComputedRef<string | null>
  readonly at: (atUs: number) => HeldValues | null
} {
  const bench = useBench()
  const story = useStory()
  const held = shallowRef<ReadonlyMap<number, HeldValues>>(new Map())
  const key = computed(() => {
    const operation = story.told?.contradiction?.before?.operation
    return operation !== undefined && 'key' in operation ? operation.key : null
  })
  const question = computed(() =>
    bench.phase === 'done' &&
    bench.runId !== null &&
    key.value !== null &&
    bench.experiment.recording === 'full'
      ? { id: bench.runId, key: key.value, times: story.told!.moments.map(({ atUs }) => atUs) }
      : null,
  )

  const ask = newest(async ({ id, key: wanted, times }: NonNullable<typeof question.value>) => {
    for (const atUs of times) {
      const { nodes, divergence } = await lab().request('runs.moment', id, atUs)
      if (question.value?.id !== id || divergence !== undefined) return
      const up = nodes.filter((frame) => frame.up)
      const values = up.map(({ node, view }) => [node, textOf(view?.store[wanted])] as const)
      held.value = new Map([...held.value, [atUs, new Map(values)]])
    }
  })
  watch(
    () => JSON.stringify(question.value),
    () => {
      held.value = new Map()
      // A run that cannot be stepped again is told without them.
      if (question.value !== null) ask(question.value).catch(() => undefined)
    },
    { immediate: true },
  )
  return { key, at: (atUs) => held.value.get(atUs) ?? null }
}

function textOf(value: unknown): string {
  return value === undefined || value === null ? '' : JSON.stringify(value)
}
