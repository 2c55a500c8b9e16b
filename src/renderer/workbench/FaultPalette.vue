<script setup lang="ts">
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { kindOfFault } from '../../core/fault/kinds/index.ts'
import type { FaultKind, PartitionShape } from '../../core/model/fault.ts'
import { offeredSelectors, useFaultChoice } from './use-fault-choice.ts'
import { secondsText } from '../kit/time-text.ts'
import { useFaults } from './use-faults.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useBench } from './bench.ts'
import { useDraft } from '../experiment/draft.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session.ts'
import ChoiceField from '../kit/ChoiceField.vue'
import FaultSetting from './FaultSetting.vue'
import FaultKinds from './FaultKinds.vue'
import Icon from '../kit/Icon.vue'
import NumberField from '../kit/NumberField.vue'

const { t } = useI18n()
const { word } = useSpeech()
const bench = useBench()
const draft = useDraft()
const session = useSession()
const selection = useSelection()
const faults = useFaults()
const { choice, fields, set, isOnLinks, needsTarget, toggleSide, action } = useFaultChoice(() => bench.ids)

const shapes: readonly PartitionShape[] = ['halves', 'isolate', 'one-way', 'bridge', 'ring', 'groups']
const targetChoices = computed(() => [
  ...offeredSelectors(bench.protocol).map((value) => ({ value, label: word(`fault.target.${value}`) })),
  ...bench.ids.map((value) => ({ value, label: value })),
])
watch(
  targetChoices,
  ([first, ...others]) => {
    if (![first, ...others].some((one) => one?.value === choice.target)) choice.target = first!.value
  },
  { immediate: true },
)
const clientChoices = computed(() => [
  { value: 'everywhere', label: t('faults.clientsEverywhere') },
  { value: 'home', label: t('faults.clientsHome') },
])
const times = [
  { name: 'fromSeconds', word: 'faults.from', min: 0, max: 3600 },
  { name: 'forSeconds', word: 'faults.for', min: 0.001, max: 3600 },
] as const
const isPast = computed(() => bench.isPast)
const canSchedule = computed(() => !session.isOn && !isPast.value)

function choose(kind: FaultKind): void {
  // A round takes everybody; the crash that is chosen after it should not.
  if (kindOfFault(choice.kind).turns !== undefined) choice.target = targetChoices.value[0]!.value
  choice.kind = kind
  if (kindOfFault(kind).turns !== undefined) choice.target = 'all'
  else if (selection.node !== null) choice.target = selection.node
}

function schedule(): void {
  const atMs = choice.fromSeconds * 1000
  draft.addFault({ ...action(), atMs, untilMs: atMs + choice.forSeconds * 1000 })
}
</script>

<template>
  <div class="palette">
    <FaultKinds :chosen="choice.kind" @choose="choose" />
    <ChoiceField
      v-if="choice.kind === 'partition'"
      :label="t('faults.shape')"
      :value="choice.shape"
      :choices="shapes.map((value) => ({ value, label: word(`fault.shape.${value}`) }))"
      @change="(shape) => (choice.shape = shape as PartitionShape)"
    />
    <ChoiceField
      v-if="needsTarget"
      :label="t(isOnLinks ? 'faults.linksOf' : 'faults.target')"
      :value="choice.target"
      :choices="targetChoices"
      @change="(target) => (choice.target = target)"
    />
    <div v-if="choice.kind === 'partition' && choice.shape === 'groups'" class="field">
      <span class="label">{{ t('faults.side') }}</span>
      <span class="sides">
        <button
          v-for="node in bench.ids"
          :key="node"
          class="side mono"
          type="button"
          :aria-pressed="choice.firstSide.includes(node)"
          @click="toggleSide(node)"
        >
          {{ node }}
        </button>
      </span>
    </div>
    <ChoiceField
      v-if="choice.kind === 'partition'"
      :label="t('faults.clients')"
      :value="choice.clients"
      :choices="clientChoices"
      @change="(clients) => (choice.clients = clients === 'home' ? 'home' : 'everywhere')"
    />
    <template v-for="{ field, value } in fields" :key="field.name">
      <FaultSetting :field="field" :value="value" @change="(chosen) => set(field.name, chosen)" />
      <p v-if="field.kind === 'choice'" class="about small soft">
        {{ word(`${field.words}.about.${value}`) }}
      </p>
    </template>
    <template v-if="canSchedule">
      <NumberField
        v-for="time in times"
        :key="time.name"
        :label="t(time.word)"
        :value="choice[time.name]"
        :min="time.min"
        :max="time.max"
        unit="s"
        @change="(value) => value !== null && (choice[time.name] = value)"
      />
    </template>
    <p v-if="isPast" class="about small soft">{{ t('faults.past') }}</p>
    <div class="actions">
      <button v-if="canSchedule" class="button" type="button" @click="schedule">
        {{ t('faults.schedule') }}
      </button>
      <button
        v-else
        class="button"
        type="button"
        :disabled="!faults.canBreak.value"
        @click="faults.inject(action())"
      >
        <Icon name="bolt" />{{
          isPast ? t('faults.injectThen', { time: secondsText(bench.nowUs) }) : t('faults.injectNow')
        }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.palette {
  padding-bottom: 8px;
  border-bottom: 1px solid var(--line);
}

:deep(.kind),
.side {
  min-height: 24px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  background: transparent;
}

:deep(.kind:hover),
.side:hover {
  background: var(--hover);
}

:deep(.kind[aria-checked='true']),
.side[aria-pressed='true'] {
  border-color: var(--fault);
  color: var(--fault);
  font-weight: 600;
}

.about {
  margin: 0;
  padding: 0 12px 4px;
}

.sides {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
}

.side {
  padding: 0 6px;
}

.actions {
  display: flex;
  padding: 6px 12px 4px;
}

.actions .button {
  flex: 1;
}
</style>
