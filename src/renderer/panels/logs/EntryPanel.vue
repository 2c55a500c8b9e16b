<script setup lang="ts">
import { computed } from 'vue'
import type { NodeId } from '../../../core/model/identity.ts'
import type { LogRow } from '../../../core/model/display/node-view.ts'
import { isRoleNote } from '../../../core/model/note.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { secondsText } from '../../kit/time-text.ts'
import { localize, t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { epochOf, logMatrix, statusKey } from './log-matrix.ts'
import { useLogs } from './logs.ts'
import { findOperation, useOperations } from '../../stores/run/operations.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import Icon from '../../kit/Icon.vue'

/** Details of the selected log entry: its client, the leader that accepted it, and the nodes that have it. */
const { index, node } = defineProps<{ index: LogRow['index']; node: NodeId }>()
const workbench = useWorkbench()
const logs = useLogs()
const operations = useOperations()
const selection = useSelection()
const seek = usePlayhead()

interface Variant {
  readonly row: LogRow
  readonly epoch: string
  readonly nodes: NodeId[]
}

/** The variants that the nodes hold, the selected node's first. */
const variants = computed(() => {
  const found = new Map<string, Variant>()
  for (const frame of logs.frames) {
    const row = frame.view?.log.find((candidate) => candidate.index === index)
    if (row === undefined || logs.kind === null) continue
    const epoch = epochOf(logs.kind, row)
    const existing = found.get(`${epoch} ${row.text}`)
    if (existing === undefined) found.set(`${epoch} ${row.text}`, { row, epoch, nodes: [frame.node] })
    else existing.nodes.push(frame.node)
  }
  return [...found.values()].sort((a, b) => Number(b.nodes.includes(node)) - Number(a.nodes.includes(node)))
})
const selectedVariant = computed(() => variants.value[0])
const state = computed(() => {
  if (logs.kind === null) return ''
  const { rows } = logMatrix(logs.kind, logs.frames, 1, index)
  const cell = rows.find((row) => row.node === node)?.cells.at(-1) ?? null
  return cell === null ? '' : t(statusKey(logs.kind, cell))
})
const others = computed(() => variants.value.slice(1))
const request = computed(() => selectedVariant.value?.row.request ?? null)
const title = computed(() => request.value?.text ?? t(selectedVariant.value?.row.text ?? ''))
const clientOperation = computed(() =>
  request.value === null ? null : findOperation(operations.events, request.value.client, request.value.seq),
)
const response = computed(() => {
  const completion = clientOperation.value?.completion ?? null
  return completion === null || completion.timeUs > workbench.nowUs ? null : completion
})
/** The entry's epoch, with the protocol's own label if it has one, such as `term 2`. */
const epoch = computed(() => {
  const key = `${workbench.experiment.protocol}.epoch`
  const number = selectedVariant.value?.row.epoch ?? ''
  const hasEpochLabel = logs.kind?.holds === 'entries' && hasMessage(key)
  return hasEpochLabel ? localize(textFor(key, { number })) : (selectedVariant.value?.epoch ?? '')
})
/** The leader of the entry's term. */
const acceptingLeader = computed(() => {
  const epoch = selectedVariant.value?.row.epoch
  if (logs.kind?.holds !== 'entries' || epoch === undefined) return null
  const leaderEvent = workbench.feedEvents.find((event) => {
    const note = event.kind === 'noted' && isRoleNote(event.note) ? event.note : null
    return note !== null && note.leads && String(note.epoch) === epoch
  })
  return leaderEvent?.kind === 'noted' ? leaderEvent.node : null
})
</script>

<template>
  <section class="entry" :aria-label="t('logs.entry')">
    <header class="panel-head">
      <strong class="mono">{{ index }}</strong>
      <strong class="title" :title="title">{{ title }}</strong>
      <button
        class="button quiet narrow close"
        type="button"
        :aria-label="t('app.close')"
        @click="selection.entry = null"
      >
        <Icon name="close" />
      </button>
    </header>
    <dl class="facts">
      <div v-if="request !== null" class="fact">
        <dt>{{ t('logs.askedBy') }}</dt>
        <dd>
          <span class="mono">{{ request.client }}</span>
          <button
            v-if="clientOperation !== null"
            class="moment mono"
            type="button"
            @click="seek(clientOperation.sinceUs)"
          >
            {{ secondsText(clientOperation.sinceUs) }}
          </button>
        </dd>
      </div>
      <div v-if="selectedVariant !== undefined && selectedVariant.epoch !== ''" class="fact">
        <dt>{{ acceptingLeader === null ? t('logs.version') : t('logs.takenBy') }}</dt>
        <dd>
          <span class="mono">{{ acceptingLeader === null ? epoch : `${acceptingLeader}, ${epoch}` }}</span>
        </dd>
      </div>
      <div v-if="state !== ''" class="fact">
        <dt>{{ t('logs.state', { node }) }}</dt>
        <dd>{{ state }}</dd>
      </div>
      <div v-if="selectedVariant !== undefined" class="fact">
        <dt>{{ t('logs.copies') }}</dt>
        <dd>
          {{ t('logs.copiesOf', { count: selectedVariant.nodes.length, nodes: workbench.ids.length }) }}
          <span class="mono">{{ selectedVariant.nodes.join(' ') }}</span>
        </dd>
      </div>
      <div v-if="clientOperation !== null" class="fact">
        <dt>{{ t('logs.answer') }}</dt>
        <dd v-if="response === null">{{ t('logs.unanswered') }}</dd>
        <dd v-else>
          {{ t(`outcome.${response.outcome}`) }}
          <button class="moment mono" type="button" @click="seek(response.timeUs)">
            {{ secondsText(response.timeUs) }}
          </button>
        </dd>
      </div>
      <div v-for="other in others" :key="`${other.epoch} ${other.row.text}`" class="fact">
        <dt class="mono">{{ other.nodes.join(' ') }}</dt>
        <dd class="mono">{{ t(other.row.text) }} <span class="soft">{{ other.epoch }}</span></dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
.entry {
  flex: none;
  border-bottom: 1px solid var(--line);
}

.title {
  overflow: hidden;
  text-overflow: ellipsis;
}

.close {
  margin-left: auto;
}

.facts {
  max-height: 240px;
  padding: 6px 0;
  overflow: auto;
}

.moment {
  min-height: 24px;
  padding: 0 4px;
  border: 0;
  background: none;
  color: var(--accent);
}

.moment:hover {
  text-decoration: underline;
}
</style>
