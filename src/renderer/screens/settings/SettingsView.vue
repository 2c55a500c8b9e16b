<script setup lang="ts">
import { computed } from 'vue'
import type { Settings } from '../../../contract/api.ts'
import { languages } from '../../../core/text/language.ts'
import { formatKey } from '../../../core/text/format.ts'
import { t } from '../../kit/text/text.ts'
import AppLink from '../../panels/controls/AppLink.vue'
import ShortcutTable from '../../panels/controls/ShortcutTable.vue'
import { useNotices } from '../../stores/ui/notices.ts'
import { useSettings } from '../../stores/ui/settings.ts'

const settings = useSettings()
const notices = useNotices()

const fields = computed(() => [
  {
    name: 'language',
    chosen: settings.language,
    choices: languages.map((language) => ({
      value: language,
      label: formatKey('settings.languageName', language),
    })),
  },
  {
    name: 'theme',
    chosen: settings.settings.theme,
    choices: ['system', 'dark', 'light'].map((theme) => ({ value: theme, label: t(`settings.${theme}`) })),
  },
])

async function change(changes: Partial<Settings>): Promise<void> {
  await notices.attempt(() => settings.change(changes))
}
</script>

<template>
  <div class="page">
    <div class="page-body narrow-page">
      <header class="page-head">
        <h1>{{ t('app.settings') }}</h1>
      </header>
      <fieldset v-for="{ name, chosen, choices } in fields" :key="name" class="group">
        <legend>{{ t(`settings.${name}`) }}</legend>
        <div class="segments">
          <label v-for="{ value, label } in choices" :key="value" class="segment">
            <input
              type="radio"
              :name="name"
              :value="value"
              :checked="chosen === value"
              @change="change({ [name]: value })"
            />
            {{ label }}
          </label>
        </div>
      </fieldset>
      <section class="group">
        <h2>{{ t('settings.data') }}</h2>
        <div>
          <p v-if="settings.isWebEdition">{{ t('settings.pageData') }}</p>
          <p v-else class="mono path">{{ settings.about?.dataFolder ?? '–' }}</p>
          <p class="soft">{{ t(settings.isWebEdition ? 'settings.pageDataAbout' : 'settings.dataAbout') }}</p>
          <AppLink>{{ t('settings.getApp') }}</AppLink>
        </div>
      </section>
      <section class="group">
        <h2>{{ t('settings.about') }}</h2>
        <div>
          <p>
            {{ t('app.name') }} <span class="mono">{{ settings.about?.version }}</span> ·
            {{ t(`settings.${settings.about?.shell ?? 'browser'}`) }}
          </p>
          <p class="soft">{{ t('settings.private') }}</p>
        </div>
      </section>
      <section class="group">
        <h2>{{ t('keys.title') }}</h2>
        <ShortcutTable />
      </section>
    </div>
  </div>
</template>

<style scoped>
.narrow-page {
  max-width: 800px;
}

/* The label is on the left, as on the time axis. */
.group {
  display: grid;
  grid-template-columns: 144px minmax(0, 1fr);
  margin: 0;
  padding: 16px 0;
  border: 0;
  border-top: 1px solid var(--line);
}

.group > h2,
legend {
  padding: 0;
  color: var(--text);
  font-size: var(--size-text);
  font-weight: 600;
  line-height: 28px;
}

/* A legend element is not laid out by the grid unless it floats. */
legend {
  float: left;
}

.group > .segments {
  justify-self: start;
}

.group > div:not(.segments) {
  padding-top: 4px;
}

.path {
  overflow-wrap: anywhere;
}

@media (width < 600px) {
  .narrow-page {
    padding: 16px;
  }

  .group {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
