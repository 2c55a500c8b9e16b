<script setup lang="ts">
import { computed, onBeforeUnmount, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { reasonOf } from '../../contract/refusal.ts'
import { comparedGrades } from '../../core/lab/class-table.ts'
import type { SubmissionGrade } from '../../core/lab/submission.ts'
import type { LabCheckItem } from '../../core/lab/lab.ts'
import { lab as host } from '../api/lab.ts'
import { chooseFiles, contentOf } from '../shell/file-dialog.ts'
import { useNavigation } from '../shell/navigation.ts'
import { useNotices } from '../shell/notices.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useLabs } from './labs.ts'
import ClassQuestions from './ClassQuestions.vue'
import Icon from '../kit/Icon.vue'

/** What a class handed in: a row a student, and what most got wrong. Files that are no hand-ins keep their row, with the reason. */
const { t } = useI18n()
const { language, say } = useSpeech()
const labs = useLabs()
const navigation = useNavigation()
const notices = useNotices()

const found = shallowRef<readonly SubmissionGrade[]>([])
const refused = shallowRef<readonly string[]>([])
const work = shallowRef<{ readonly done: number; readonly all: number } | null>(null)
let isStopped = false

const grades = computed(() => comparedGrades(found.value))

async function grade(): Promise<void> {
  // No filter: mail programs and learning platforms change the extension.
  const files = await chooseFiles('')
  if (files.length === 0) return
  found.value = []
  refused.value = []
  isStopped = false
  for (const [done, file] of files.entries()) {
    work.value = { done, all: files.length }
    const problem = isStopped ? t('labs.notGraded', { name: file.name }) : await gradeFile(file)
    if (problem !== null) refused.value = [...refused.value, problem]
  }
  work.value = null
}

/** Returns why the file could not be graded, or null. */
async function gradeFile(file: File): Promise<string | null> {
  const content = await contentOf(file).catch((error: unknown) => `${file.name}: ${say(reasonOf(error))}`)
  if (typeof content === 'string') return content
  try {
    found.value = [...found.value, await host().request('labs.grade', content)]
    return null
  } catch (problem) {
    return (problem as Error).message
  }
}

async function stop(): Promise<void> {
  isStopped = true
  try {
    await host().request('runs.cancel')
  } catch (problem) {
    notices.complain(problem)
  }
}
onBeforeUnmount(() => work.value !== null && void stop())

function titleOf(id: string): string {
  return labs.cards.find((card) => card.id === id)?.title[language.value] ?? id
}

function missedBy({ steps }: SubmissionGrade): readonly LabCheckItem[] {
  return steps.flatMap(({ items }) => items.filter(({ passed }) => !passed))
}

function passedOf({ steps }: SubmissionGrade): string {
  return t('labs.progress', { done: steps.filter(({ passed }) => passed).length, of: steps.length })
}
</script>

<template>
  <div class="page">
    <div class="page-body">
      <header class="page-head">
        <h1>{{ t('labs.grade') }}</h1>
        <button class="button quiet" type="button" @click="navigation.go({ view: 'labs' })">
          <Icon name="back" />{{ t('labs.back') }}
        </button>
      </header>
      <p class="soft">{{ t('labs.classLead') }}</p>
      <p class="row">
        <button v-if="work === null" class="button primary" type="button" @click="grade">
          {{ t('labs.chooseFiles') }}
        </button>
        <template v-else>
          <progress :value="work.done" :max="work.all" />
          <span role="status">{{ t('labs.grading', work) }}</span>
          <button class="button" type="button" @click="stop">{{ t('labs.stopGrading') }}</button>
        </template>
      </p>
      <div v-if="refused.length > 0" class="refused" role="alert">
        <p v-for="(problem, index) in refused" :key="index"><Icon name="cross" /> {{ problem }}</p>
      </div>
      <table v-if="grades.length > 0" class="table">
        <thead>
          <tr>
            <th>{{ t('labs.student') }}</th>
            <th>{{ t('labs.lab') }}</th>
            <th>{{ t('labs.result') }}</th>
            <th>{{ t('labs.remarks') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(one, index) in grades" :key="index" :data-passed="one.passed">
            <td>{{ one.student }}</td>
            <td>{{ titleOf(one.lab) }}</td>
            <td class="result" :class="{ passed: one.passed }">
              <Icon :name="one.passed ? 'check' : 'cross'" /> {{ passedOf(one) }}
            </td>
            <td>
              <p v-for="(remark, i) in one.remarks" :key="i">{{ say(remark) }}</p>
              <details v-if="missedBy(one).length > 0">
                <summary class="soft">{{ t('labs.missing') }}</summary>
                <p v-for="({ sentence }, i) in missedBy(one)" :key="i">{{ say(sentence) }}</p>
              </details>
            </td>
          </tr>
        </tbody>
      </table>
      <ClassQuestions :grades="found" />
    </div>
  </div>
</template>

<style scoped>
.row {
  display: flex;
  align-items: center;
  gap: 12px;
  margin: 16px 0;
}

.refused,
.result {
  color: var(--violation);
}

.refused {
  margin-bottom: 16px;
}

.result {
  white-space: nowrap;
}

.result.passed {
  color: var(--ok);
}

.table td {
  padding: 6px 16px 6px 0;
  border-top: 1px solid var(--line);
  vertical-align: top;
}

.table th {
  padding: 6px 16px 6px 0;
  text-align: left;
}
</style>
