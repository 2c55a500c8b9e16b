<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { presetTopics, type PresetTopic } from '../../../contract/preset.ts'
import { useFilter } from '../../kit/use-search.ts'
import { t } from '../../kit/text.ts'
import { presetsFor } from '../../stores/library/preset-topics.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { usePresets } from '../../stores/library/presets.ts'
import { usePresetTexts } from '../../stores/library/use-preset-texts.ts'
import Icon from '../../kit/Icon.vue'
import PresetRow from './PresetRow.vue'

/** The presets by topic, and a search field for them. */
const textsOf = usePresetTexts()
const { simulate } = useRunControl()
const presets = usePresets()
const query = ref('')
const openTopic = ref<PresetTopic | null>(null)
const sectionElement = ref<HTMLElement | null>(null)

const icons = {
  crashes: 'cross',
  partitions: 'cut',
  slow: 'wait',
  failureDetection: 'eye',
  consistency: 'broken',
  byzantine: 'mask',
  disks: 'disk',
  locks: 'lock',
  sharding: 'ring',
  published: 'book',
} as const satisfies { readonly [topic in PresetTopic]: string }
const isSearching = computed(() => query.value.trim() !== '')
const found = useFilter(query, () => presets.presets, textsOf)
const shown = computed(() => {
  if (isSearching.value) return found.value
  return openTopic.value === null ? [] : presetsFor(openTopic.value, presets.presets)
})

/** Scrolls the section to the top, because a topic's list is longer than the list of topics. */
async function open(topic: PresetTopic): Promise<void> {
  openTopic.value = topic
  await nextTick()
  sectionElement.value?.scrollIntoView({ block: 'start' })
}

function runFirst(): void {
  const [preset] = shown.value
  if (isSearching.value && preset !== undefined) void simulate(preset.experiment)
}
</script>

<template>
  <section ref="sectionElement">
    <div class="title">
      <h2>{{ t('start.ask') }}</h2>
    </div>
    <div class="search">
      <Icon name="find" />
      <input
        v-model="query"
        type="search"
        :aria-label="t('start.find')"
        :placeholder="t('start.findHint', { count: presets.presets.length })"
        data-testid="find-preset"
        @keydown.enter="runFirst"
        @keydown.escape="query = ''"
      />
      <kbd class="key" aria-hidden="true">/</kbd>
    </div>
    <p class="hidden-text" role="status">
      {{ isSearching ? t('start.found', { count: shown.length, all: presets.presets.length }) : '' }}
    </p>
    <p v-if="presets.presets.length === 0" class="soft none">{{ t('start.noPresets') }}</p>
    <p v-else-if="isSearching && shown.length === 0" class="soft none">{{ t('start.noneFound') }}</p>
    <ul v-if="!isSearching && openTopic === null" class="questions">
      <li v-for="topic in presetTopics" :key="topic">
        <button class="question" type="button" :data-question="topic" @click="open(topic)">
          <Icon :name="icons[topic]" />
          <span>{{ t(`question.${topic}`) }}</span>
          <span class="mono soft count">{{ presetsFor(topic, presets.presets).length }}</span>
        </button>
      </li>
    </ul>
    <template v-else>
      <button
        v-if="!isSearching"
        class="question back"
        type="button"
        :aria-label="t('start.back')"
        @click="openTopic = null"
      >
        <Icon name="back" />
        <strong>{{ t(`question.${openTopic}`) }}</strong>
      </button>
      <ul>
        <li v-for="preset in shown" :key="preset.id">
          <PresetRow
            :preset="preset"
            :protocol="textsOf(preset).protocol"
            @run="simulate(preset.experiment)"
          />
        </li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
.search {
  position: relative;
  display: flex;
  align-items: center;
  color: var(--text-soft);
}

.search .icon {
  position: absolute;
  left: 12px;
}

.search .key {
  position: absolute;
  right: 8px;
}

.search input {
  height: 36px;
  padding: 0 36px;
  border-radius: 6px;
}

.search input::placeholder {
  color: var(--text-soft);
}

.none {
  padding: 12px;
}

.questions {
  display: grid;
  grid-template-rows: repeat(5, 26px);
  grid-template-columns: 1fr 1fr;
  grid-auto-flow: column;
  column-gap: 24px;
  margin-top: 8px;
}

@media (width < 600px) {
  .questions {
    display: block;
  }
}

.question {
  display: flex;
  align-items: center;
  gap: 12px;
  width: 100%;
  height: 26px;
  padding: 0 4px 0 12px;
  border: 0;
  border-radius: 4px;
  background: transparent;
  text-align: left;
}

.question:hover {
  background: var(--hover);
}

.question .icon {
  width: 16px;
  height: 16px;
  color: var(--text-soft);
}

.count {
  margin-left: auto;
}

.back {
  margin-top: 8px;
}
</style>
