<script setup lang="ts">
/** The program of a Maelstrom test and its arguments: typed, chosen as a file, or one of the samples. */
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import { launchText } from '../../../../contract/launch.ts'
import type { MaelstromSample } from '../../contract/maelstrom.ts'
import { maelstromSettings } from '../../../../core/model/external/maelstrom-settings.ts'
import ChoiceField from '../../../../renderer/kit/ChoiceField.vue'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { useSettings } from '../../../../renderer/stores/ui/settings.ts'
import { useDraft } from '../../../../renderer/stores/experiment/draft.ts'
import { useMaelstromProgram } from '../stores/maelstrom-program.ts'
import { useEditor } from '../../../../renderer/stores/run/editor.ts'
import { useQuery } from '../../../../renderer/stores/host/use-query.ts'
import ReadFailure from '../../../../renderer/kit/ReadFailure.vue'

const maelstrom = useMaelstromProgram()
const draft = useDraft()
const editor = useEditor()
const binField = useTemplateRef('bin')
const settings = useSettings()
const notices = useNotices()
const { data: samples, error } = useQuery('maelstrom.samples', () => [])
const bugArgument = '--bug'

const nameOf = ({ workload, language }: MaelstromSample): string => `${workload} (${language})`
const command = computed(() => launchText([maelstrom.program.bin, ...maelstrom.program.args]))
const workload = computed(() => maelstromSettings(editor.experiment)?.workload)
/** A sample sets the workload, which is possible only in the draft. */
const availableSamples = computed(() =>
  (samples.value ?? []).filter((candidate) => editor.lock === null || candidate.workload === workload.value),
)
const choices = computed(() => [
  { value: '', label: t('processes.ownProgram') },
  ...availableSamples.value.map((candidate) => ({ value: nameOf(candidate), label: nameOf(candidate) })),
])
const sample = computed(() =>
  availableSamples.value.find(
    (candidate) =>
      candidate.workload === workload.value &&
      candidate.program.bin === maelstrom.program.bin &&
      candidate.program.args[0] === maelstrom.program.args[0],
  ),
)
const hasBug = computed({
  get: () => maelstrom.program.args.includes(bugArgument),
  set(isOn) {
    const others = maelstrom.program.args.filter((argument) => argument !== bugArgument)
    maelstrom.form.argumentLines = (isOn ? [...others, bugArgument] : others).join('\n')
  },
})

watchPostEffect(() => {
  if (!maelstrom.shouldFocus || binField.value === null) return
  maelstrom.shouldFocus = false
  binField.value.focus()
})

function chooseSample(name: string): void {
  const chosen = availableSamples.value.find((candidate) => nameOf(candidate) === name)
  maelstrom.form.bin = chosen?.program.bin ?? ''
  maelstrom.form.argumentLines = chosen?.program.args.join('\n') ?? ''
  if (chosen !== undefined && editor.lock === null) draft.setConfig('workload', chosen.workload)
}
</script>

<template>
  <div>
    <div class="field">
      <label for="program-bin">{{ t('processes.program') }}</label>
      <span class="beside inline-row">
        <input
          id="program-bin"
          ref="bin"
          v-model="maelstrom.form.bin"
          class="mono"
          autocomplete="off"
          spellcheck="false"
          maxlength="4096"
          :placeholder="t('processes.programHint')"
        />
        <button
          v-if="settings.about?.shell === 'window'"
          class="button"
          type="button"
          @click="notices.attempt(maelstrom.chooseFile)"
        >
          {{ t('processes.choose') }}
        </button>
      </span>
    </div>
    <div class="field">
      <label for="program-arguments">{{ t('processes.arguments') }}</label>
      <textarea
        id="program-arguments"
        v-model="maelstrom.form.argumentLines"
        class="mono"
        rows="2"
        spellcheck="false"
        :placeholder="t('processes.argumentsHint')"
      />
    </div>
    <ChoiceField
      :label="t('processes.sample')"
      :value="sample === undefined ? '' : nameOf(sample)"
      :choices="choices"
      @change="chooseSample"
    />
    <ReadFailure :error="error" />
    <div v-if="sample !== undefined" class="field">
      <span />
      <label class="beside inline-row"
        ><input v-model="hasBug" type="checkbox" />{{ t('processes.bug') }}</label
      >
    </div>
    <p class="section small">
      <code v-if="maelstrom.program.bin !== ''" class="mono command" data-testid="command">{{
        command
      }}</code>
      <span class="soft">{{
        t(maelstrom.program.bin === '' ? 'processes.about' : 'processes.warning')
      }}</span>
    </p>
  </div>
</template>

<style scoped>
.command {
  display: block;
  overflow-wrap: anywhere;
}

#program-bin {
  flex: 1;
  width: 0;
}

textarea {
  resize: vertical;
}
</style>
