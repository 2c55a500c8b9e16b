<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { studentSetting } from '../../contract/api.ts'
import { isPersonal } from '../../core/lab/for-student.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { lab as host } from '../api/lab.ts'
import { saveFile } from '../shell/file-dialog.ts'
import { useNotices } from '../shell/notices.ts'
import { useSettings } from '../shell/settings.ts'
import Icon from '../kit/Icon.vue'

/** Saves the learner's answers and runs as a submission file. */
const { lab } = defineProps<{ lab: Lab }>()
const { t } = useI18n()
const notices = useNotices()
const settings = useSettings()
const student = ref(settings.remembered(studentSetting, ''))

async function submit(): Promise<void> {
  try {
    if (!isPersonal(lab)) await settings.remember(studentSetting, student.value.trim())
    saveFile(await host().request('labs.handIn', lab.id, student.value.trim()))
  } catch (problem) {
    notices.complain(problem)
  }
}
</script>

<template>
  <section class="submit">
    <h2>{{ t('labs.forTeacher') }}</h2>
    <form class="form" @submit.prevent="submit">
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
  </section>
</template>

<style scoped>
.submit {
  margin-top: 16px;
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
