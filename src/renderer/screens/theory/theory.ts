/** The open theory page, each page's settings, and the measured values, which last until the page is reloaded. */
import { defineStore } from 'pinia'
import { computed, shallowReactive, shallowRef } from 'vue'
import type { TheoryBatch, TheoryPoint, TheoryProgress } from '../../../contract/theory.ts'
import { estimateOf, type Estimate } from '../../../core/theory/estimate.ts'
import type { Curve, TheorySettings, TheoryPage } from '../../../core/theory/page.ts'
import { theoryPages } from '../../stores/library/theory-pages.ts'
import { defaultSettings, withSetting } from '../../../core/theory/settings.ts'
import { apiClient } from '../../api/api-client.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import { axisGrid, axisOf } from './axis.ts'

/** All runs of one curve at one setting. */
export interface Sample {
  readonly curve: Curve
  readonly settings: TheorySettings
  /** By seed; null for a run without a value. */
  readonly values: ReadonlyMap<number, number | null>
  readonly estimate: Estimate | null
}

/** Points other than the slider's value get this fraction of the runs. */
const gridRunFraction = 0.25

export const useTheory = defineStore('theory', () => {
  const page = shallowRef<TheoryPage>(theoryPages[0]!)
  const settingsByPage = useStoredForm<{ [page: string]: TheorySettings }>('theory.settings', {})
  const curveIdByPage = useStoredForm<{ [page: string]: string }>('theory.curves', {})
  const samples = shallowReactive(new Map<string, Sample>())
  /** Null unless a measurement is running. */
  const progress = shallowRef<Pick<TheoryProgress, 'done' | 'of'> | null>(null)

  const settings = computed(() => ({
    ...defaultSettings(page.value),
    ...settingsByPage.value[page.value.id],
  }))
  const curve = computed(
    () =>
      page.value.curves.find(({ id }) => id === curveIdByPage.value[page.value.id]) ?? page.value.curves[0]!,
  )
  const axis = computed(() => axisOf(page.value, curve.value))
  /** The curves on the chart: those of the selected curve's quantity. */
  const plotted = computed(() =>
    page.value.curves.filter(({ quantity }) => quantity === curve.value.quantity),
  )
  /** The samples that lie on the plotted curves. */
  const points = computed(() =>
    [...samples].flatMap(([key, sample]) =>
      plotted.value.includes(sample.curve) && key === keyAt(sample.curve, sample.settings[axis.value.name]!)
        ? [sample]
        : [],
    ),
  )

  function keyAt(target: Curve, x: number): string {
    return keyOf(page.value, target, { ...settings.value, [axis.value.name]: x })
  }

  /** The sample at the current settings. */
  function sampleOf(target: Curve): Sample | undefined {
    return samples.get(keyOf(page.value, target, settings.value))
  }

  function set(name: string, value: number): void {
    settingsByPage.value[page.value.id] = withSetting(page.value, settings.value, name, value)
  }

  function select(target: Curve): void {
    curveIdByPage.value[page.value.id] = target.id
  }

  function pointAt(target: Curve, x: number): TheoryPoint {
    return { page: page.value.id, curve: target.id, settings: { ...settings.value, [axis.value.name]: x } }
  }

  /** New seeds for every curve at the current settings, and for the plotted ones along the axis. */
  function nextBatches(): TheoryBatch[] {
    const current = settings.value[axis.value.name]!
    const batchesAt = (x: number, curves: readonly Curve[], runFraction: number): TheoryBatch[] =>
      curves.flatMap((target) => {
        if (target.trial === undefined) return []
        const seeds = [...(samples.get(keyAt(target, x))?.values.keys() ?? [])]
        const firstSeed = 1 + seeds.reduce((max, seed) => Math.max(max, seed), 0)
        return [{ ...pointAt(target, x), firstSeed, runs: Math.ceil(runFraction * target.trial.runs) }]
      })
    const others = axisGrid(axis.value, settings.value).filter((x) => x !== current)
    return [
      ...batchesAt(current, page.value.curves, 1),
      ...others.flatMap((x) => batchesAt(x, plotted.value, gridRunFraction)),
    ]
  }

  function addResults({ batch, values: added, done, of }: TheoryProgress): void {
    const batchPage = theoryPages.find(({ id }) => id === batch.page)!
    const batchCurve = batchPage.curves.find(({ id }) => id === batch.curve)!
    const key = keyOf(batchPage, batchCurve, batch.settings)
    const values = new Map(samples.get(key)?.values)
    for (const [i, value] of added.entries()) values.set(batch.firstSeed + i, value)
    const estimate = estimateOf(
      [...values.values()].filter((value) => value !== null),
      batchCurve.quantity.unit,
    )
    samples.set(key, { curve: batchCurve, settings: batch.settings, values, estimate })
    progress.value = { done, of }
  }

  async function measure(): Promise<void> {
    if (progress.value !== null) return
    const batches = nextBatches()
    progress.value = { done: 0, of: batches.reduce((sum, { runs }) => sum + runs, 0) }
    const stopListening = apiClient().listen('theory', addResults)
    try {
      await apiClient().request('theory.measure', batches)
    } finally {
      stopListening()
      progress.value = null
    }
  }

  /** The values so far are kept. */
  async function stop(): Promise<void> {
    if (progress.value !== null) await apiClient().request('theory.stop')
  }

  /** Saves one run of the selected curve at the current settings, and returns its id. */
  function saveRun(seed: number): Promise<string> {
    return apiClient().request('theory.saveRun', pointAt(curve.value, settings.value[axis.value.name]!), seed)
  }

  return {
    page,
    settings,
    curve,
    axis,
    plotted,
    points,
    progress,
    sampleOf,
    set,
    select,
    measure,
    stop,
    saveRun,
  }
})

function keyOf(page: TheoryPage, curve: Curve, settings: TheorySettings): string {
  const used = page.parameters.filter(({ name }) => curve.trial?.ignores?.includes(name) !== true)
  return [page.id, curve.id, ...used.map(({ name }) => settings[name])].join(' ')
}
