<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import LinkButton from './LinkButton.vue'
import { useNavigation } from './navigation.ts'
import RunTitle from '../workbench/RunTitle.vue'
import Hint from '../kit/Hint.vue'
import Icon from '../kit/Icon.vue'

const { t } = useI18n()
const navigation = useNavigation()

const places = [
  { view: 'workbench', also: ['compare'] },
  { view: 'runs', also: ['campaign'] },
  { view: 'analysis', also: [] },
  { view: 'labs', also: ['lab', 'class'] },
] as const
const view = computed(() => navigation.place.view)
const hasBench = computed(() => view.value === 'workbench' || view.value === 'lab')

function isHere(place: (typeof places)[number]): boolean {
  return place.view === view.value || (place.also as readonly string[]).includes(view.value)
}

function go(to: 'start' | (typeof places)[number]['view'] | 'settings'): void {
  navigation.go({ view: to })
}
</script>

<template>
  <header class="bar">
    <button
      class="brand"
      type="button"
      :aria-current="view === 'start' ? 'page' : undefined"
      @click="go('start')"
    >
      {{ t('app.name') }}
    </button>
    <nav class="nav" :aria-label="t('app.navigation')">
      <button
        v-for="place in places"
        :key="place.view"
        class="place"
        type="button"
        :aria-current="isHere(place) ? 'page' : undefined"
        @click="go(place.view)"
      >
        {{ t(`app.${place.view}`) }}
      </button>
    </nav>
    <RunTitle v-if="hasBench" />
    <h1 v-else-if="view === 'compare'" class="rest pair">{{ t('compare.title') }}</h1>
    <span v-else class="rest" />
    <LinkButton />
    <Hint :text="t('app.palette')">
      <button
        class="button quiet narrow palette"
        type="button"
        :aria-label="t('app.palette')"
        @click="navigation.paletteIsOpen = true"
      >
        <Icon name="command" />
      </button>
    </Hint>
    <Hint :text="t('app.settings')">
      <button
        class="button quiet narrow"
        type="button"
        :aria-label="t('app.settings')"
        :aria-current="view === 'settings' ? 'page' : undefined"
        @click="go('settings')"
      >
        <Icon name="settings" />
      </button>
    </Hint>
  </header>
</template>

<style scoped>
.bar {
  display: flex;
  align-items: center;
  gap: 8px;
  height: 44px;
  padding: 0 8px 0 12px;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
}

.brand,
.place {
  height: 28px;
  padding: 0 8px;
  border: 0;
  border-radius: 4px;
  background: transparent;
  color: var(--text-soft);
  white-space: nowrap;
}

.brand {
  padding-left: 4px;
  color: var(--text);
  font-weight: 700;
}

.place:hover,
.brand:hover {
  background: var(--hover);
}

.place[aria-current] {
  color: var(--text);
  font-weight: 600;
  box-shadow: inset 0 -2px 0 var(--accent);
  border-radius: 0;
}

.nav {
  display: flex;
  padding-right: 8px;
  border-right: 1px solid var(--line);
}

.rest {
  flex: 1;
}

.pair {
  font-size: var(--size-text);
}

@media (width < 600px) {
  .bar {
    flex-wrap: wrap;
    gap: 0 2px;
    height: auto;
    min-height: 44px;
    padding: 0 4px;
  }

  /* The run gets a line of its own. */
  .bar :deep(.run) {
    flex-basis: 100%;
    order: 1;
    height: 40px;
    padding: 0 12px;
  }

  /* Its name and its verdict whole are worth more than three beginnings. */
  .bar :deep(.about) {
    display: none;
  }

  .nav {
    padding: 0;
    border: 0;
  }

  /* Without a keyboard the screens say the same. */
  .palette {
    display: none;
  }

  .place {
    padding: 0 5px;
  }
}
</style>
