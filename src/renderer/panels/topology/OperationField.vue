<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { computed, ref, shallowRef } from 'vue'
import { canonicalJson } from '../../../core/base/canonical-json.ts'
import type { ClientId } from '../../../core/model/identity.ts'
import type { Operation } from '../../../core/model/operation.ts'
import {
  operationResultText,
  parseOperation,
  operationText,
} from '../../../core/model/display/operation-text.ts'
import { durationText } from '../../kit/time-text.ts'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { findOperation, useOperations } from '../../stores/run/operations.ts'
import { useFaults } from '../../stores/actions/use-faults.ts'

/** A field for typing a client's next operation, and the cluster's response. */
const { client, example } = defineProps<{ client: ClientId; example: string }>()
const workbench = useWorkbench()
const operations = useOperations()
const { canInject, sendOperation } = useFaults()

const text = ref('')
const isInvalid = ref(false)
const sent = shallowRef<{ readonly operation: Operation; readonly sinceUs: number } | null>(null)

const responseText = computed(() => {
  if (sent.value === null) return ''
  const { operation, sinceUs } = sent.value
  const operationJson = canonicalJson(operation)
  const invocation = operations.events.find(
    (event) =>
      event.kind === 'invoked' &&
      event.client === client &&
      event.timeUs >= sinceUs &&
      canonicalJson(event.operation as never) === operationJson,
  )
  const clientOperation =
    invocation?.kind === 'invoked' ? findOperation(operations.events, client, invocation.op) : null
  const completion = clientOperation?.completion ?? null
  if (clientOperation === null || completion === null || completion.timeUs > workbench.nowUs)
    return `${operationText(operation)}: ${t('clients.onWay')}`
  const resultText =
    completion.outcome === 'ok'
      ? operationResultText(operation, completion.value)
      : `${operationText(operation)}: ${t(`outcome.${completion.outcome}`)}`
  return t('clients.given', {
    answer: resultText,
    time: durationText(completion.timeUs - clientOperation.sinceUs),
  })
})

async function send(): Promise<void> {
  const { workload, code } = workbench.experiment
  const operation = parseOperation(text.value, workload.kind, code?.manifest.operations)
  isInvalid.value = operation === null
  if (operation === null) return
  const sinceUs = Math.floor(workbench.nowUs)
  if (!(await sendOperation(client, operation))) return
  sent.value = { operation, sinceUs }
  text.value = ''
}
</script>

<template>
  <PopoverRoot>
    <PopoverTrigger class="client" :title="t('clients.ask', { client })"><slot /></PopoverTrigger>
    <PopoverPortal>
      <PopoverContent class="menu" side="bottom" align="start" :side-offset="2" :collision-padding="8">
        <div class="ask">
          <form v-if="canInject" @submit.prevent="send">
            <label class="small soft" :for="`ask-${client}`">{{ t('clients.ask', { client }) }}</label>
            <div class="question">
              <input
                :id="`ask-${client}`"
                v-model="text"
                class="mono"
                autocomplete="off"
                spellcheck="false"
                :placeholder="example"
                :aria-invalid="isInvalid"
              />
              <button
                class="button primary"
                type="submit"
                :disabled="text.trim() === ''"
                :title="text.trim() === '' ? t('clients.typeFirst') : undefined"
              >
                {{ t('clients.send') }}
              </button>
            </div>
            <p v-if="isInvalid" class="wrong" role="alert">{{ t('clients.wrong', { text: example }) }}</p>
            <p v-else-if="responseText !== ''" class="mono" role="status">{{ responseText }}</p>
            <p v-else-if="workbench.isPast" class="small soft">{{ t('clients.branches') }}</p>
          </form>
          <p v-else class="small soft">{{ t('clients.cannot') }}</p>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
/* Narrow, so that the request stays visible as it crosses the cluster. */
.ask {
  width: 192px;
  padding: 4px;
}

.question {
  display: flex;
  gap: 4px;
  margin: 4px 0;
}
</style>
