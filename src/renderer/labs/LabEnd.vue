<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { studentSetting } from '../../contract/api.ts'
import { isPersonal } from '../../core/lab/for-student.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { lab as host } from '../api/lab.ts'
import { saveFile } from '../shell/file-dialog.ts'
import { useNavigation } from '../shell/navigation.ts'
import { useNotices } from '../shell/notices.ts'
import { useSettings } from '../shell/settings.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useRunControl } from '../workbench/timeline/use-run-control.ts'
import { useLabs } from './labs.ts'
import Icon from '../kit/Icon.vue'
import Prose from '../kit/Prose.vue'

/** What to keep of a lab, and where to go from it. */
const { lab } = defineProps<{ lab: Lab }>()
const { t } = useI18n()
const { language } = useSpeech()
const labs = useLabs()
const navigation = useNavigation()
const notices = useNotices()
const control = useRunControl()
const settings = useSettings()

const next = computed(() => {
  const rest = labs.cards.slice(labs.cards.findIndex(({ id }) => id === lab.id) + 1)
  return rest.find(({ progress, stepCount }) => progress.passed.length < stepCount) ?? null
})
const student = ref(settings.remembered(studentSetting, ''))

function breakIt(): void {
  navigation.go({ view: 'workbench' })
  void control.run(lab.yourWay)
}

async function handIn(): Promise<void> {
  try {
    if (!isPersonal(lab)) await settings.remember(studentSetting, student.value.trim())
    saveFile(await host().request('labs.handIn', lab.id, student.value.trim()))
  } catch (problem) {
    notices.complain(problem)
  }
}
</script>

<template>
  <div>
    <blockquote class="keep"><Prose :text="lab.keep[language]" /></blockquote>
    <p v-for="one in lab.reading" :key="one.source" class="soft small">
      {{ one.title[language] }}, {{ one.source }}
    </p>
    <div class="ways">
      <button
        v-if="next"
        class="button primary"
        type="button"
        @click="navigation.go({ view: 'lab', id: next.id })"
      >
        {{ t('labs.nextLab', { title: next.title[language] }) }}
      </button>
      <button class="button" type="button" @click="breakIt">{{ t('labs.yourWay') }}</button>
    </div>
    <details class="hand-in">
      <summary>{{ t('labs.forTeacher') }}</summary>
      <form class="form" @submit.prevent="handIn">
        <label :for="`student-${lab.id}`">{{ t('labs.yourName') }}</label>
        <input
          :id="`student-${lab.id}`"
          v-model="student"
          class="name"
          type="text"
          maxlength="100"
          required
          :readonly="isPersonal(lab)"
        />
        <button class="button" type="submit"><Icon name="save" />{{ t('labs.handInLab') }}</button>
      </form>
    </details>
  </div>
</template>

<style scoped>
.keep {
  margin: 12px 0;
  padding-left: 12px;
  border-left: 3px solid var(--accent);
  font-weight: 600;
}

.keep :deep(p) {
  margin: 0;
}

.ways {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin: 16px 0;
}

.hand-in summary {
  cursor: pointer;
  color: var(--text-soft);
}

.form {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin-top: 8px;
}

.name {
  width: 180px;
}
</style>
