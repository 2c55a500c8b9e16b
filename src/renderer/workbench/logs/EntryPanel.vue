<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { NodeId } from '../../../core/model/identity.ts'
import type { LogRow } from '../../../core/model/node-view.ts'
import { isRoleNote } from '../../../core/model/note.ts'
import { askedIn } from '../../../core/model/operation-text.ts'
import { sentence } from '../../../core/model/sentence.ts'
import { wordsOf } from '../../../core/i18n/catalogue.ts'
import { secondsText } from '../../kit/time-text.ts'
import { useSpeech } from '../../shell/use-speech.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { epochOf, logMatrix, lookWord } from './log-matrix.ts'
import { useLogs } from './logs.ts'
import { askedAs, useOperations } from '../stores/operations.ts'
import { useSelection } from '../stores/selection.ts'
import { usePlayhead } from '../timeline/use-playhead.ts'
import Icon from '../../kit/Icon.vue'

/** Details of the selected log entry: its client, the leader that accepted it, and the nodes that have it. */
const { index, node } = defineProps<{ index: LogRow['index']; node: NodeId }>()
const { t } = useI18n()
const { word, say } = useSpeech()
const workbench = useWorkbench()
const logs = useLogs()
const operations = useOperations()
const selection = useSelection()
const goTo = usePlayhead()

interface Form {
  readonly row: LogRow
  readonly epoch: string
  readonly nodes: NodeId[]
}

/** The variants that the nodes hold, the selected node's first. */
const forms = computed(() => {
  const found = new Map<string, Form>()
  for (const frame of logs.frames) {
    const row = frame.view?.log.find((one) => one.index === index)
    if (row === undefined || logs.kind === null) continue
    const epoch = epochOf(logs.kind, row)
    const known = found.get(`${epoch} ${row.text}`)
    if (known === undefined) found.set(`${epoch} ${row.text}`, { row, epoch, nodes: [frame.node] })
    else known.nodes.push(frame.node)
  }
  return [...found.values()].sort((a, b) => Number(b.nodes.includes(node)) - Number(a.nodes.includes(node)))
})
const own = computed(() => forms.value[0])
const state = computed(() => {
  if (logs.kind === null) return ''
  const { rows } = logMatrix(logs.kind, logs.frames, 1, index)
  const cell = rows.find((row) => row.node === node)?.cells.at(-1) ?? null
  return cell === null ? '' : t(lookWord(logs.kind, cell))
})
const others = computed(() => forms.value.slice(1))
const wish = computed(() => askedIn(own.value?.row.text ?? ''))
const title = computed(() => word(wish.value.what))
const asked = computed(() => {
  const { client, op } = wish.value
  return client === null ? null : askedAs(operations.events, client, op)
})
const answer = computed(() => {
  const given = asked.value?.answer ?? null
  return given === null || given.timeUs > workbench.nowUs ? null : given
})
/** In the protocol's terms if it has any: `term 2`. */
const epoch = computed(() => {
  const key = `${workbench.experiment.protocol}.epoch`
  const [number = ''] = own.value?.row.epoch.split(' ') ?? []
  const hasWord = logs.kind?.holds === 'entries' && key in wordsOf('en')
  return hasWord ? say(sentence(key, { number })) : (own.value?.epoch ?? '')
})
/** The leader of the entry's term. */
const taker = computed(() => {
  const [epoch] = own.value?.row.epoch.split(' ') ?? []
  if (logs.kind?.holds !== 'entries' || epoch === undefined) return null
  const reign = workbench.story.find((event) => {
    const note = event.kind === 'noted' && isRoleNote(event.note) ? event.note : null
    return note !== null && note.leads && String(note.epoch) === epoch
  })
  return reign?.kind === 'noted' ? reign.node : null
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
      <div v-if="wish.client !== null" class="fact">
        <dt>{{ t('logs.askedBy') }}</dt>
        <dd>
          <span class="mono">{{ wish.client }}</span>
          <button v-if="asked !== null" class="moment mono" type="button" @click="goTo(asked.sinceUs)">
            {{ secondsText(asked.sinceUs) }}
          </button>
        </dd>
      </div>
      <div v-if="own !== undefined && own.epoch !== ''" class="fact">
        <dt>{{ taker === null ? t('logs.version') : t('logs.takenBy') }}</dt>
        <dd>
          <span class="mono">{{ taker === null ? epoch : `${taker}, ${epoch}` }}</span>
        </dd>
      </div>
      <div v-if="state !== ''" class="fact">
        <dt>{{ t('logs.state', { node }) }}</dt>
        <dd>{{ state }}</dd>
      </div>
      <div v-if="own !== undefined" class="fact">
        <dt>{{ t('logs.copies') }}</dt>
        <dd>
          {{ t('logs.copiesOf', { count: own.nodes.length, nodes: workbench.ids.length }) }}
          <span class="mono">{{ own.nodes.join(' ') }}</span>
        </dd>
      </div>
      <div v-if="asked !== null" class="fact">
        <dt>{{ t('logs.answer') }}</dt>
        <dd v-if="answer === null">{{ t('logs.unanswered') }}</dd>
        <dd v-else>
          {{ t(`outcome.${answer.outcome}`) }}
          <button class="moment mono" type="button" @click="goTo(answer.timeUs)">
            {{ secondsText(answer.timeUs) }}
          </button>
        </dd>
      </div>
      <div v-for="other in others" :key="`${other.epoch} ${other.row.text}`" class="fact">
        <dt class="mono">{{ other.nodes.join(' ') }}</dt>
        <dd class="mono">{{ word(other.row.text) }} <span class="soft">{{ other.epoch }}</span></dd>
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
