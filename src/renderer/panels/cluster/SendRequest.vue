<script setup lang="ts">
/** Sends the user's own request as the selected client, or else from a client of its own. */
import { onClickOutside, until } from '@vueuse/core'
import { computed, ref, shallowRef, useId, useTemplateRef, watch, watchEffect } from 'vue'
import { clientIds, type ClientId } from '../../../core/model/identity.ts'
import { isOpenEnded } from '../../../core/experiment/sandbox.ts'
import { inForceAfter } from '../../../core/moves/in-force.ts'
import { idleRatePerSecond } from '../../../core/workload/client-timing.ts'
import { sharedNameOf } from '../../../core/workload/shared-data.ts'
import { exampleRequest } from '../../../core/workload/example-request.ts'
import { senderAmong } from '../../../core/workload/request-sender.ts'
import { requestContextOf } from '../../../core/workload/typed/forms.ts'
import { readRequest } from '../../../core/workload/typed/read-request.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useInjectionDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useOwnRequest } from '../../stores/run/cluster/own-request.ts'
import { useRequestTarget } from '../../stores/run/cluster/request-target.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { Cancelled } from '../../stores/ui/notices.ts'
import { useClientSides } from '../topology/clients/use-client-sides.ts'
import ControlNote from './ControlNote.vue'
import RequestHelp from './RequestHelp.vue'
import './request-messages.ts'
import { useRequestHeading } from './use-request-heading.ts'
import { useSend } from '../../stores/actions/use-send.ts'

/** `tellsResponse`: no heading on the screen follows the request. */
const { tellsResponse } = defineProps<{ tellsResponse?: boolean }>()
const workbench = useWorkbench()
const session = useSession()
const selection = useSelection()
const navigation = useNavigation()
const own = useOwnRequest()
const sender = useSend()
const disabledReason = useInjectionDisabledReason('requests')
const sides = useClientSides()

const purpose = computed(() =>
  selection.client === null ? t('clients.askIdle') : t('clients.ask', { client: selection.client }),
)
const context = computed(() => requestContextOf(workbench.experiment, workbench.protocol))
const target = useRequestTarget()
const earlier = computed(() => own.all.filter(({ atMs }) => atMs * 1000 < workbench.nowUs - 10))
const example = computed(
  () =>
    target.suggested?.text ??
    exampleRequest(workbench.experiment.workload.kind, {
      count: own.all.length,
      countBefore: earlier.value.length,
      ownRequests: workbench.experiment.workload.background
        ? earlier.value.map(({ operation }) => operation)
        : undefined,
      opening: workbench.experiment.workload.opening,
      scripted: (workbench.experiment.deeds ?? []).flatMap((deed) =>
        deed.kind === 'ask' && deed.byUser !== true ? deed.operation : [],
      ),
      shapes: context.value.shapes,
    }),
)
/** Null while the field holds the example. */
const typed = ref<string | null>(null)
const text = computed({ get: () => typed.value ?? example.value, set: (next) => void (typed.value = next) })
const problem = ref('')
watch([typed, disabledReason], () => (problem.value = ''), { flush: 'sync' })
/** The help closes when a request is sent, because it would cover the effect. */
const isHelpOpen = ref(false)
const helpId = useId()
const form = useTemplateRef<HTMLElement>('form')
onClickOutside(form, closeHelp)

const dismissedUs = shallowRef<number | null>(null)
const request = useRequestHeading()
const labs = useLabs()
/** In a sandbox, the other clients' change of what the user has written would look like a lost write. */
const sharing = computed(() => {
  const { experiment, pastMoves } = workbench
  const rate = inForceAfter(experiment, pastMoves).ratePerSecond ?? Infinity
  if (own.latest === null || labs.task !== null || !isOpenEnded(experiment) || rate <= idleRatePerSecond)
    return ''
  const name = sharedNameOf(own.latest.operation, experiment.workload)
  return name === undefined ? '' : t('steer.shared', { name })
})
const response = computed(() => {
  if (request.value === null || request.value.sinceUs === dismissedUs.value) return ''
  return tellsResponse ? request.value.text : sharing.value
})

target.onSend(() => void send())
watch(() => target.node, closeHelp, { flush: 'sync' })
watchEffect((onCleanup) => {
  target.isOffered = example.value !== '' && !tellsResponse
  onCleanup(() => (target.isOffered = false))
})

/** The field or the choice of a node has had the focus, and it is still in the form. */
const isEditing = ref(false)
/** A lab's step may ask for a particular node. */
const showsTarget = computed(
  () => target.isOffered && (isEditing.value || target.node !== null || navigation.runAccess === 'guided'),
)

function onFocusOut({ relatedTarget }: FocusEvent): void {
  if (!form.value?.contains(relatedTarget as Node | null)) isEditing.value = false
}

function missesNode(client: ClientId): boolean {
  return target.node !== null && sides.value.get(client)?.includes(target.node) === false
}

function reachProblem(client: ClientId | null): string {
  return client !== null && missesNode(client)
    ? t('steer.targetUnreachable', { client, node: target.node! })
    : ''
}

function idleClient(): ClientId {
  const leaders = workbench.nodes.flatMap(({ node, view }) => (view?.leads ? node : []))
  return senderAmong(
    clientIds(workbench.experiment.workload.clients).map((client) => ({
      client,
      isBusy: own.isBusy(client),
      hasUnsent: own.current.some((request) => request.client === client && request.issued === null),
      reachesLeader: sides.value.get(client)?.some((node) => leaders.includes(node)) ?? true,
      missesNode: missesNode(client),
    })),
  )
}

function closeHelp(): void {
  isHelpOpen.value = false
  problem.value = ''
}

async function send(): Promise<void> {
  const reading = readRequest(text.value, context.value)
  // A refusal would vanish as soon as the cluster is restored, and leave the request unsent.
  if (session.isRestoring) await until(() => session.isRestoring).toBe(false)
  const client = selection.client ?? (workbench.protocol?.external === undefined ? null : idleClient())
  problem.value =
    disabledReason.value ??
    ('problem' in reading ? localize(reading.problem) : (target.problem() ?? reachProblem(client)))
  if ('problem' in reading || problem.value !== '') return
  closeHelp()
  try {
    await sender.send(reading.operation, client, target.node)
    dismissedUs.value = null
  } catch (error) {
    if (!(error instanceof Cancelled)) problem.value = (error as Error).message
  }
}
</script>

<template>
  <form
    v-if="example !== ''"
    ref="form"
    class="send inline-row"
    :class="{ targeted: target.isOffered }"
    @focusout="onFocusOut"
    @keydown.escape="closeHelp"
    @submit.prevent="send"
  >
    <div class="request" @focusin="isEditing = true">
      <input
        v-model="text"
        autocomplete="off"
        spellcheck="false"
        :aria-label="purpose"
        :title="purpose"
        :aria-invalid="problem !== ''"
        :aria-describedby="isHelpOpen || problem !== '' ? helpId : undefined"
        @focus="isHelpOpen = true"
        @click="isHelpOpen = true"
        @input="isHelpOpen = true"
        @blur="isHelpOpen = false"
      />
      <RequestHelp v-if="isHelpOpen || problem !== ''" :id="helpId" :context="context" :problem="problem" />
    </div>
    <template v-if="showsTarget">
      <span class="soft" aria-hidden="true">{{ t('steer.to') }}</span>
      <select v-model="target.node" :aria-label="t('steer.toHint')" @focus="isEditing = true">
        <option :value="null">{{ t('steer.anyNode') }}</option>
        <option v-for="id in workbench.ids.slice(0, workbench.cluster.nodes)" :key="id" :value="id">
          {{ id }}
        </option>
      </select>
    </template>
    <button class="button" type="submit" :title="workbench.isPast ? t('bench.goOnHint') : purpose">
      {{ t('clients.send') }}
    </button>
    <ControlNote v-if="problem === '' && response !== ''" @close="dismissedUs = request!.sinceUs">
      {{ response }}
    </ControlNote>
  </form>
</template>

<style scoped>
.send {
  flex: 1 1 200px;
  min-width: 160px;
  gap: 4px;
  max-width: 250px;
}

/* The field makes room for the choice of a node, so that no other control moves. */
.targeted {
  flex: 0 1 360px;
  min-width: 250px;
  max-width: none;
}

select {
  flex: none;
  width: auto;
}

.request {
  position: relative;
  display: flex;
  flex: 1;
}

.request > input {
  flex: 1;
  width: 0;
  font-family: var(--mono-family);
}

.request > input:not([aria-invalid='true']) {
  border-color: var(--own-request);
}
</style>
