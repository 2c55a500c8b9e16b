<script setup lang="ts">
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import type { PlayView } from '../../../core/lab/saved-play.ts'
import { localize, t } from '../../kit/text.ts'
import ToggleSwitch from '../../kit/ToggleSwitch.vue'
import { ruleNumber } from './rule-numbers.ts'

/** The protocol's rules with their switches. While a walkthrough is followed, only those that it has used. */
const { view, highlights } = defineProps<{ view: PlayView; name: string; highlights: boolean }>()
defineEmits<{ switch: [rule: string] }>()

const isRevealing = computed(() => {
  const { play, state } = view
  return play.kind === 'walkthrough' && state.moves.length + state.switched.length === 0
})
const hasSwitches = computed(() => !isRevealing.value || view.state.step >= view.play.script.length - 1)
const groups = computed(() => {
  const rows = view.rules.map((rule) => {
    const isSwitched = view.state.switched.includes(rule.id)
    return {
      ...rule,
      number: ruleNumber(view.rules, rule.id),
      isSwitched,
      isOn: isSwitched === rule.isExtension,
      isKnown: !isRevealing.value || view.usedRules.includes(rule.id),
      isActive: highlights && view.activeRules.includes(rule.id),
    }
  })
  const extensions = rows.filter(({ isExtension, isKnown }) => isExtension && isKnown)
  return [
    { heading: null, rows: rows.filter(({ isExtension }) => !isExtension) },
    ...(extensions.length > 0 ? [{ heading: t('play.extensions'), rows: extensions }] : []),
  ]
})

const list = useTemplateRef<HTMLElement>('list')
watchPostEffect(() => {
  const rows = groups.value.flatMap((group) => group.rows)
  const marked = rows.find(({ isSwitched }) => isSwitched) ?? rows.findLast(({ isActive }) => isActive)
  // A learner who is at the switches keeps their place.
  if (marked !== undefined && list.value?.contains(document.activeElement) === false)
    list.value.querySelector(`[data-rule="${marked.id}"]`)?.scrollIntoView({ block: 'nearest' })
})
</script>

<template>
  <section ref="list" class="rules" tabindex="0" aria-labelledby="play-rules">
    <h2 id="play-rules">{{ t('play.rules', { protocol: name }) }}</h2>
    <p v-if="!hasSwitches || view.rules.some(({ change }) => change)" class="soft about">
      {{ t(hasSwitches ? 'play.rulesSwitch' : 'play.rulesAppear') }}
    </p>
    <template v-for="{ heading, rows } in groups" :key="heading ?? ''">
      <h3 v-if="heading" class="soft">{{ heading }}</h3>
      <ol>
        <li
          v-for="rule in rows"
          :key="rule.id"
          :class="{ active: rule.isActive, off: rule.isSwitched && !rule.isOn }"
          :data-rule="rule.id"
        >
          <span class="soft">{{ rule.number }}</span>
          <span v-if="!rule.isKnown" class="soft">{{ t('play.ruleLater') }}</span>
          <template v-else>
            <strong>{{ localize(rule.title) }}</strong>
            <ToggleSwitch
              v-if="rule.change && hasSwitches"
              :is-on="rule.isOn"
              :label="localize(rule.title)"
              @click="$emit('switch', rule.id)"
            />
            <p class="soft">{{ localize(rule.text) }}</p>
            <p v-if="rule.isSwitched && rule.changeText">{{ localize(rule.changeText) }}</p>
            <p v-if="rule.isSwitched && rule.id !== view.play.ruleOff?.rule">
              <slot name="example" :rule="rule.id" />
            </p>
          </template>
        </li>
      </ol>
    </template>
  </section>
</template>

<style scoped>
.rules {
  overflow: auto;
  padding: 14px 8px 8px;
  font-size: 12px;
  line-height: 17px;
  outline-offset: -2px;
}

h2 {
  padding: 0 8px;
  color: var(--text);
  font-size: var(--size-title);
  line-height: 24px;
}

h3,
.about {
  padding: 2px 8px 6px;
  font-size: 12px;
}

h3 {
  padding-top: 10px;
}

li {
  display: grid;
  grid-template-columns: 20px minmax(0, 1fr) auto;
  margin-bottom: 2px;
  padding: 5px 8px;
  border-radius: 7px;
}

li strong {
  font-size: var(--size-text);
}

li p {
  grid-column: 2 / -1;
}

.active {
  background: var(--accent-ground);
}

.off {
  background: var(--side-2);
}

.off strong {
  color: var(--fault);
  text-decoration: line-through;
}

.switch {
  margin: -4px -4px -3px 0;
}

.off .switch {
  --track: var(--fault);
}
</style>
