<script setup lang="ts">
/** The protocol's rules, with the switches that change them at the playhead. */
import { computed, shallowRef, useId, useTemplateRef, watch } from 'vue'
import type { RuleSwitch } from '../../../core/narrative/rule-switches.ts'
import '../../kit/node-words.ts'
import { localize, t } from '../../kit/text.ts'
import { secondsText } from '../../kit/time-text.ts'
import ToggleSwitch from '../../kit/ToggleSwitch.vue'
import { useInjectionDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useRules } from '../../stores/run/rules.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import RuleExample from '../play/RuleExample.vue'
import { useContinue } from '../../stores/actions/use-continue.ts'

/** `quoted` is the rule that the quotation names. It is only marked, so that no switch moves from under the pointer. */
defineProps<{ quoted?: string | undefined }>()
const workbench = useWorkbench()
const navigation = useNavigation()
const rules = useRules()
const titleId = useId()
const disabledReason = useInjectionDisabledReason()
const { intervene } = useContinue()

const hasRules = computed(() => rules.all.some(({ kind }) => kind === 'rule'))
const groups = computed(() =>
  [
    { kind: 'rule', heading: '' },
    { kind: 'extension', heading: t('steer.extensions') },
    { kind: 'bug', heading: hasRules.value ? t('steer.bugs') : '' },
  ]
    .map((group) => ({ ...group, rows: rules.all.filter(({ kind }) => kind === group.kind) }))
    .filter(({ rows }) => rows.length > 0),
)
const displaced = computed(() => rules.all.find(({ isDisplaced }) => isDisplaced))
const isBroken = ({ kind, isSwitched }: RuleSwitch): boolean => isSwitched && kind !== 'extension'

const plays = useQuery('plays.list', () => (rules.opened === null ? null : []), { subject: () => 'all' })
const examples = computed(
  () => plays.data.value?.find(({ protocol }) => protocol === workbench.experiment.protocol)?.plays ?? [],
)

const refusal = shallowRef<{ readonly id: string; readonly text: string } | null>(null)
watch(
  () => rules.all,
  () => (refusal.value = null),
)
function flip({ id, flip: change }: RuleSwitch): void {
  rules.opened = id
  intervene(change!).catch((error: Error) => (refusal.value = { id, text: error.message }))
}

const list = useTemplateRef<HTMLElement>('list')
watch(
  [
    list,
    () => rules.opened,
    () => rules.all.find(({ id }) => id === rules.opened)?.isSwitched,
    examples,
    refusal,
  ],
  () => list.value?.querySelector(`[data-rule="${rules.opened}"]`)?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)
</script>

<template>
  <section class="rules" :aria-labelledby="titleId" data-testid="rules">
    <header>
      <h2 :id="titleId">{{ t(hasRules ? 'steer.rules' : 'steer.bugs') }}</h2>
      <span v-if="disabledReason === null" class="soft truncate">{{
        t(hasRules ? 'play.rulesSwitch' : 'steer.bugsHint')
      }}</span>
    </header>
    <div ref="list" class="list">
      <template v-for="{ kind, heading, rows } in groups" :key="kind">
        <h3 v-if="heading" class="soft">{{ heading }}</h3>
        <ol>
          <li
            v-for="rule in rows"
            :key="rule.id"
            :class="{ quoted: rule.id === quoted, broken: isBroken(rule) }"
            :data-rule="rule.id"
          >
            <span class="soft number">{{ rule.number }}</span>
            <button
              class="title"
              type="button"
              :title="localize(rule.text)"
              :aria-expanded="rules.opened === rule.id"
              @click="rules.opened = rules.opened === rule.id ? null : rule.id"
            >
              {{ localize(rule.title) }}
            </button>
            <span v-if="isBroken(rule) && rule.sinceMs !== null" class="since">
              {{
                t(kind === 'rule' ? 'steer.offSince' : 'steer.onSince', {
                  seconds: secondsText(1000 * rule.sinceMs),
                })
              }}
            </span>
            <ToggleSwitch
              v-if="rule.flip"
              :is-on="rule.isSwitched !== (kind === 'rule')"
              :label="localize(rule.title)"
              :disabled="disabledReason !== null"
              :title="disabledReason"
              @click="flip(rule)"
            />
            <p v-if="refusal?.id === rule.id" class="note" role="alert">{{ refusal.text }}</p>
            <template v-if="rules.opened === rule.id">
              <p class="soft">{{ localize((rule.isSwitched && rule.changeText) || rule.text) }}</p>
              <p>
                <RuleExample
                  :entries="examples"
                  :rule="rule.id"
                  @open="navigation.go({ view: 'play', id: $event })"
                />
              </p>
            </template>
            <p v-if="displaced && rule.isLatest && rule.isSwitched" class="note" role="status">
              {{
                t(displaced.kind === 'rule' ? 'steer.ruleRestored' : 'steer.bugRemoved', {
                  title: displaced.title,
                })
              }}
            </p>
          </li>
        </ol>
      </template>
    </div>
  </section>
</template>

<style scoped>
header {
  display: flex;
  flex: none;
  align-items: baseline;
  gap: 0.6em;
  padding: 0.5em 1em 0.1em;
}

h2 {
  flex: none;
  color: var(--text);
  font-size: 1.23em;
  line-height: 1.5;
}

h3 {
  margin-top: 0.3em;
  padding: 0.3em 0.65em 0;
  border-top: 1px solid var(--line);
  font-weight: 400;
}

.list {
  padding: 0 0.4em 0.4em;
  overflow: auto;
}

li {
  display: grid;
  grid-template-columns: 2.5em minmax(0, 1fr) auto auto;
  align-items: center;
  padding-right: 0.3em;
  border-radius: 6px;
}

.number {
  padding-right: 0.7em;
  text-align: right;
}

.title {
  min-height: max(24px, 1.85em);
  padding: 0;
  border: 0;
  background: none;
  font-size: inherit;
  line-height: 1.25;
  text-align: left;
}

.switch {
  grid-column: 4;
}

h3,
p,
.since {
  font-size: 0.923em;
  line-height: 1.35;
}

p {
  grid-column: 2 / -1;
  padding-bottom: 2px;
}

.note {
  color: var(--unknown);
}

.quoted {
  background: var(--accent-ground);
}

.broken {
  background: var(--violation-ground);
}

.broken :is(.title, .since, .note) {
  color: var(--violation);
}

:is(.quoted, .broken) .title {
  font-weight: 600;
}

li.broken .switch {
  --track: var(--violation);
}
</style>
