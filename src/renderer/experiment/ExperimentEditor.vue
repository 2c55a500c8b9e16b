<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { clockFaultWarning } from '../../core/experiment/clock-migration.ts'
import { cards } from '../../core/protocol/cards.ts'
import { completeConfig, families } from '../../core/protocol/contract.ts'
import type { WorkloadId } from '../../core/model/operation.ts'
import { chooseFile, saveFile } from '../shell/file-dialog.ts'
import { useMutants } from './use-mutants.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useBench } from '../workbench/bench.ts'
import { useDraft } from './draft.ts'
import { useNotices } from '../shell/notices.ts'
import { useSession } from '../workbench/session.ts'
import ChoiceField from '../kit/ChoiceField.vue'
import ClientPolicyFields from './ClientPolicyFields.vue'
import ConfigFields from './ConfigFields.vue'
import DeadlineField from './DeadlineField.vue'
import DetectorField from './DetectorField.vue'
import { fileName } from '../kit/file-name.ts'
import Icon from '../kit/Icon.vue'
import NumberField from '../kit/NumberField.vue'
import DiskFields from './DiskFields.vue'
import SupervisorFields from './SupervisorFields.vue'
import Term from '../kit/Term.vue'
import WorkloadSizeField from './WorkloadSizeField.vue'

const { t } = useI18n()
const { word, say } = useSpeech()
const { choices: mutantChoices, meaning: mutantSentence } = useMutants()
const draft = useDraft()
const session = useSession()
const bench = useBench()
const notices = useNotices()

const disabled = computed(() => session.isOn || bench.mode === 'replay')
const protocol = computed(() => draft.protocol)
const workload = computed(() => draft.experiment.workload)
const targetingChoices = computed(() => [
  { value: 'any', label: t('targeting.any') },
  { value: 'home', label: t('targeting.home') },
])
const recordingChoices = computed(() => [
  { value: 'full', label: t('recording.full') },
  { value: 'light', label: t('recording.light') },
])
const workloadChoices = computed(() =>
  (protocol.value?.workloads ?? []).map((value) => ({ value, label: word(`workload.${value}`) })),
)
const protocolChoices = computed(() =>
  families.flatMap((family) =>
    cards
      .filter((one) => one.family === family)
      .map(({ id, title }) => ({ value: id, label: word(title), group: t(`family.${family}`) })),
  ),
)
const onOff = computed(() => [
  { value: 'false', label: t('editor.off') },
  { value: 'true', label: t('editor.on') },
])
const configProblem = computed(() => {
  if (protocol.value === null) return ''
  const config = completeConfig(protocol.value.configFields, draft.experiment.config)
  const problem = protocol.value.configProblem(config, draft.experiment.nodes)
  return problem === null ? '' : say(problem)
})

async function open(): Promise<void> {
  const file = await chooseFile('.json,application/json')
  if (file === null) return
  if (!(await draft.open(await file.text()))) return
  const warning = clockFaultWarning(draft.experiment)
  notices.say(warning === null ? t('editor.opened', { name: file.name }) : say(warning))
}

/** What ran, with everything that was done by hand, or the draft when nothing ran. */
function save(): void {
  const experiment = bench.mode === 'empty' ? draft.experiment : bench.experiment
  const name = fileName(experiment.name || 'experiment', 'json')
  const content = `${JSON.stringify(experiment, null, 2)}\n`
  saveFile({ name, mediaType: 'application/json', encoding: 'utf8', content })
}
</script>

<template>
  <form class="editor" @submit.prevent>
    <div class="files">
      <button class="button" type="button" :disabled="disabled" @click="open">
        <Icon name="open" />{{ t('editor.open') }}
      </button>
      <button class="button" type="button" @click="save"><Icon name="save" />{{ t('editor.save') }}</button>
    </div>
    <p v-if="draft.problem" class="section wrong" role="alert">{{ draft.problem }}</p>
    <div class="field">
      <label for="experiment-name">{{ t('editor.name') }}</label>
      <input
        id="experiment-name"
        :value="draft.experiment.name"
        :placeholder="t('bench.unnamed')"
        :disabled="disabled"
        @change="draft.set({ name: ($event.target as HTMLInputElement).value })"
      />
    </div>
    <ChoiceField
      :label="t('editor.protocol')"
      :value="draft.experiment.protocol"
      :choices="protocolChoices"
      :disabled="disabled"
      @change="draft.setProtocol"
    />
    <NumberField
      :label="t('editor.nodes')"
      :value="draft.experiment.nodes"
      :min="draft.experiment.unsafe ? 1 : (protocol?.nodeCount.min ?? 1)"
      :max="protocol?.nodeCount.max ?? 9"
      whole
      :disabled="disabled"
      @change="(nodes) => nodes !== null && draft.set({ nodes })"
    />
    <ChoiceField
      :label="t('editor.workload')"
      :value="workload.kind"
      :choices="workloadChoices"
      :disabled="disabled"
      @change="(kind) => draft.setWorkload({ kind: kind as WorkloadId })"
    />
    <NumberField
      :label="t('editor.clients')"
      :value="workload.clients"
      :min="1"
      :max="256"
      whole
      :disabled="disabled"
      @change="(clients) => clients !== null && draft.setWorkload({ clients })"
    />
    <NumberField
      :label="t('editor.rate')"
      :value="workload.ratePerSecond"
      :min="1"
      :max="100000"
      :unit="t('editor.perSecond')"
      :placeholder="t('editor.asFastAsPossible')"
      optional
      :disabled="disabled"
      @change="(ratePerSecond) => draft.setWorkload({ ratePerSecond })"
    />
    <NumberField
      :label="t('editor.duration')"
      :value="draft.experiment.durationSeconds"
      :min="1"
      :max="3600"
      unit="s"
      :disabled="disabled"
      @change="(durationSeconds) => durationSeconds !== null && draft.set({ durationSeconds })"
    />
    <DeadlineField
      :value="draft.experiment.deadlineMs ?? null"
      :disabled="disabled"
      @change="draft.setDeadline"
    />
    <ChoiceField
      :label="t('editor.mutant')"
      :value="draft.experiment.mutant ?? ''"
      :choices="mutantChoices"
      :disabled="disabled"
      @change="(mutant) => draft.set({ mutant: mutant === '' ? null : mutant })"
    >
      <Term name="mutant">{{ t('editor.mutant') }}</Term>
    </ChoiceField>
    <p v-if="mutantSentence" class="section small soft">{{ mutantSentence }}</p>
    <ClientPolicyFields :disabled="disabled" />
    <DiskFields :disabled="disabled" />
    <SupervisorFields :disabled="disabled" />
    <details class="more">
      <summary class="section">{{ t('editor.more') }}</summary>
      <NumberField
        :label="t('editor.seed')"
        :value="draft.experiment.seed"
        :min="0"
        :max="Number.MAX_SAFE_INTEGER"
        whole
        :disabled="disabled"
        @change="(seed) => seed !== null && draft.set({ seed })"
      />
      <WorkloadSizeField :disabled="disabled" />
      <ChoiceField
        :label="t('editor.targeting')"
        :value="workload.targeting"
        :choices="targetingChoices"
        :disabled="disabled"
        @change="(targeting) => draft.setWorkload({ targeting: targeting as 'any' | 'home' })"
      />
      <ChoiceField
        :label="t('editor.recording')"
        :value="draft.experiment.recording"
        :choices="recordingChoices"
        :disabled="disabled"
        @change="(recording) => draft.set({ recording: recording as 'full' | 'light' })"
      />
      <DetectorField :disabled="disabled" />
      <ChoiceField
        :label="t('editor.unsafe')"
        :value="String(draft.experiment.unsafe ?? false)"
        :choices="onOff"
        :disabled="disabled"
        @change="(unsafe) => draft.set({ unsafe: unsafe === 'true' })"
      />
      <p v-if="draft.experiment.unsafe" class="section small soft">{{ t('editor.unsafeAbout') }}</p>
      <h2 class="section">{{ t('editor.config', { protocol: protocol ? word(protocol.title) : '' }) }}</h2>
      <ConfigFields :disabled="disabled" />
      <p v-if="configProblem" class="section" :class="{ wrong: !draft.experiment.unsafe }" role="alert">
        {{ configProblem }}
      </p>
    </details>
  </form>
</template>

<style scoped>
.editor {
  padding-bottom: 12px;
}

.files {
  display: flex;
  gap: 8px;
  padding: 8px 12px;
}

.files .button {
  flex: 1;
  padding: 0 6px;
}

.more > summary {
  cursor: pointer;
  color: var(--text-soft);
}
</style>
