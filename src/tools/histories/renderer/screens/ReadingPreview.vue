<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { validateWith } from '../../../../contract/guard/validate.ts'
import { mappingGuard } from '../../contract/history-guard.ts'
import { eventOrders } from '../../core/history/operations/event-pairing.ts'
import {
  openEntriesOf,
  openEntryText,
  parseValueMap,
  valueMapText,
  type Mapping,
  type ValueMap,
} from '../../core/history/mapping/mapping.ts'
import {
  boundsText,
  parseNumberField,
  validateNumberInput,
} from '../../../../renderer/kit/text/number-text.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { chooseFile, readTextFile } from '../../../../renderer/kit/files/file-dialog.ts'
import { targetOf, type ReadColumn, type ReadingReport } from '../../core/history/reading-report.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { columnTargets, ignoreTarget } from './column-targets.ts'
import { saveMapping } from './save-mapping.ts'

/** The first records of a file as they were read, with each column's field and the meaning of its values. */
const { reading } = defineProps<{ reading: ReadingReport }>()
const analysis = useAnalysis()
const notices = useNotices()
/** Pending column edits. They are applied together, because a swap of two columns is invalid halfway. */
const edits = reactive(new Map<string, string>())
/** The text of each column's value map, as the user typed it. */
const valueMapInputs = reactive(new Map<string, string>())
const lenient = ref(analysis.choices.lenient ?? false)
const order = ref(analysis.choices.order ?? 'auto')
const clockSkewMs = ref(String(analysis.choices.clockSkewMs ?? 0))
const skewBounds = { min: 0, max: 86_400_000, unit: 'ms', optional: true }
/** One pattern per line. */
const patterns = ref(analysis.choices.patterns?.join('\n') ?? '')
const mappingBytesMax = 1_000_000

/** Value maps that hold for one operation only, such as `result@put`, have no column of their own. */
const scopedSubjects = computed(() =>
  Object.keys(analysis.choices.values ?? {}).filter(
    (subject) => !reading.columns.some(({ name }) => name === subject),
  ),
)
const examples: { readonly [field: string]: string } = {
  f: 'R=read',
  type: 'send=invoke',
  outcome: '200=ok, 503=info',
  output: 'none=null',
}

const patternExample = String.raw`(?<process>\d+) (?<f>\w+) (?<key>\S+) (?<value>\S*) (?<call_ms>\d+) (?<return_ms>\d+)`

const targets = computed(() => (reading.layout === null ? [] : columnTargets(reading.layout)))
const dialect = computed(() => {
  const { format, encoding, dialect: csv } = reading
  const parts = [format, encoding].flatMap((part) => part?.toUpperCase() ?? [])
  if (csv === null) return parts.join(' · ')
  const delimiter = csv.delimiter === '\t' ? t('analysis.tab') : `“${csv.delimiter}”`
  return [...parts, t('analysis.dialect', { ...csv, delimiter })].join(' · ')
})

watch(
  () => reading,
  () => {
    edits.clear()
    valueMapInputs.clear()
  },
)

function onTargetChange({ name }: ReadColumn, event: Event): void {
  edits.set(name, (event.target as HTMLSelectElement).value)
}

function valuesText(subject: string): string {
  return valueMapInputs.get(subject) ?? valueMapText(analysis.choices.values?.[subject] ?? {})
}

/** The meaning that the values were given, or else an example. */
function valuesPlaceholder({ name, field }: ReadColumn): string | undefined {
  const assumed = edits.has(name) || analysis.opened === null ? undefined : reading.mapping?.values?.[name]
  return assumed === undefined ? examples[edits.get(name) ?? field ?? ''] : valueMapText(assumed)
}

function onValueMapInput(subject: string, event: Event): void {
  valueMapInputs.set(subject, (event.target as HTMLInputElement).value)
}

/** Throws if a value map is malformed. */
function editedMapping(): Mapping {
  const chosen = new Set(edits.values())
  // A column already mapped to `key` or `process` keeps that mapping when another column is mapped to the same field.
  const retainedColumns = reading.columns.filter(
    ({ field }) => (field === 'key' || field === 'process') && chosen.has(field),
  )
  const map = {
    ...analysis.choices.map,
    ...Object.fromEntries([
      ...retainedColumns.map((column) => [column.name, targetOf(column)] as const),
      ...edits,
    ]),
  }
  const subjects = new Set([...Object.keys(analysis.choices.values ?? {}), ...valueMapInputs.keys()])
  const values = [...subjects].flatMap((subject): [string, ValueMap][] => {
    const text = valuesText(subject).trim()
    const parsed = parseValueMap(text)
    if (text !== '' && parsed === null) throw new Error(t('analysis.badValues', { name: subject, text }))
    return parsed === null ? [] : [[subject, parsed]]
  })
  const lines = patterns.value.split('\n').filter((line) => line.trim() !== '')
  return {
    ...(lines.length > 0 && { patterns: lines }),
    map,
    values: Object.fromEntries(values),
    order: order.value,
    numbers: analysis.choices.numbers ?? 'auto',
  }
}

async function readWith(mapping: Mapping): Promise<void> {
  const skewMs = parseNumberField(clockSkewMs.value, skewBounds)
  if (skewMs === undefined)
    throw new Error(t('text.at', { place: t('analysis.clockSkew'), problem: boundsText(skewBounds) }))
  patterns.value = mapping.patterns?.join('\n') ?? ''
  order.value = mapping.order ?? 'auto'
  analysis.choices = { ...mapping, lenient: lenient.value, clockSkewMs: skewMs ?? 0 }
  await analysis.reopen()
}

async function apply(): Promise<void> {
  await notices.attempt(async () => readWith(editedMapping()))
}

async function save(): Promise<void> {
  await notices.attempt(async () => saveMapping(reading, analysis.verdicts ?? [], editedMapping()))
}

async function load(): Promise<void> {
  const file = await chooseFile('.json')
  if (file === null) return
  await notices.attempt(async () => {
    const mapping = validateWith(mappingGuard, JSON.parse(await readTextFile(file, mappingBytesMax)))
    const [open] = openEntriesOf(mapping)
    if (open !== undefined) throw new Error(localize(openEntryText(open)))
    await readWith(mapping)
  })
}
</script>

<template>
  <div class="preview">
    <p class="small soft">{{ dialect }}</p>
    <div
      v-if="reading.columns.length > 0"
      class="rows"
      role="region"
      tabindex="0"
      :aria-label="t('analysis.firstRows')"
    >
      <table class="grid-table">
        <thead>
          <tr>
            <th scope="col">{{ t('analysis.line') }}</th>
            <th v-for="column in reading.columns" :key="column.name" scope="col">
              <span class="name mono">{{ column.name }}</span>
              <select
                v-if="targets.length > 0"
                :disabled="!analysis.canReopen"
                :aria-label="t('analysis.mapColumn', { name: column.name })"
                :value="edits.get(column.name) ?? targetOf(column)"
                @change="onTargetChange(column, $event)"
              >
                <option v-for="target in targets" :key="target" :value="target">
                  {{ target === ignoreTarget ? t('analysis.ignored') : target }}
                </option>
              </select>
              <input
                v-if="targets.length > 0"
                class="values mono"
                autocomplete="off"
                :disabled="!analysis.canReopen"
                :aria-label="t('analysis.mapValues', { name: column.name })"
                :title="t('analysis.valuesHint')"
                :placeholder="valuesPlaceholder(column)"
                :value="valuesText(column.name)"
                @input="onValueMapInput(column.name, $event)"
              />
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in reading.rows" :key="index">
            <th scope="row" class="mono soft">{{ row.line }}</th>
            <td v-for="(cell, i) in row.cells" :key="i" class="mono">{{ cell }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <label v-for="subject in scopedSubjects" :key="subject" class="choice mono">
      {{ subject }}
      <input class="scoped mono" :value="valuesText(subject)" @input="onValueMapInput(subject, $event)" />
    </label>
    <label v-if="reading.format === null || reading.format === 'text'" class="patterns">
      <span class="small soft">{{ t('analysis.patterns') }}</span>
      <textarea
        v-model="patterns"
        class="mono"
        rows="2"
        spellcheck="false"
        :placeholder="patternExample"
        :disabled="!analysis.canReopen"
      />
    </label>
    <p v-if="!analysis.canReopen" class="small soft">{{ t('analysis.openHereToMap') }}</p>
    <div v-else class="actions">
      <button class="button" type="button" @click="apply">{{ t('analysis.readAgain') }}</button>
      <button class="button" type="button" @click="save">{{ t('analysis.saveMapping') }}</button>
      <button class="button" type="button" @click="load">{{ t('analysis.loadMapping') }}</button>
      <label v-if="reading.layout === 'events'" class="choice">
        {{ t('analysis.orderBy') }}
        <select v-model="order">
          <option v-for="eventOrder in eventOrders" :key="eventOrder" :value="eventOrder">
            {{ t(`analysis.order-${eventOrder}`) }}
          </option>
        </select>
      </label>
      <label class="choice">
        {{ t('analysis.clockSkew')
        }}<input
          v-model="clockSkewMs"
          class="skew"
          inputmode="decimal"
          @change="validateNumberInput($event.target as HTMLInputElement, skewBounds)"
        />
      </label>
      <label class="choice"><input v-model="lenient" type="checkbox" />{{ t('analysis.lenient') }}</label>
    </div>
  </div>
</template>

<style scoped>
.preview {
  display: grid;
  gap: 6px;
  padding: 6px 0;
}

.rows {
  max-height: 180px;
  overflow: auto;
  white-space: nowrap;
}

.grid-table th,
.grid-table td {
  padding: 2px 8px;
}

.name {
  display: block;
  color: var(--text);
  text-transform: none;
}

select {
  width: auto;
}

.values {
  display: block;
  width: 100%;
  min-width: 8ch;
  margin-top: 2px;
  field-sizing: content;
}

.scoped {
  flex: 1;
}

.patterns {
  display: grid;
  gap: 2px;
}

.skew {
  width: 9ch;
}

.actions {
  flex-wrap: wrap;
}

.actions,
.choice {
  display: flex;
  align-items: center;
  gap: 8px;
}
</style>
