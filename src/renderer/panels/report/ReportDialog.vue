<script setup lang="ts">
/** The author's fields beside a preview of the report, and a button for each format. */
import { until } from '@vueuse/core'
import {
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { computed, ref, watch } from 'vue'
import type { ReportSubject } from '../../../contract/report-subject.ts'
import Icon from '../../kit/Icon.vue'
import LoadingNote from '../../kit/LoadingNote.vue'
import ReadFailure from '../../kit/ReadFailure.vue'
import { whileInScope } from '../../kit/scoped-timing.ts'
import { currentLanguage, t } from '../../kit/text/text.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useMomentEdits } from '../../stores/run/result/chosen-moments.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { usePlace } from '../../stores/ui/place.ts'
import { draftFormats, useSaveReport, type DraftFormat } from '../../stores/ui/use-save-report.ts'
import ChosenMoments from './ChosenMoments.vue'
import ReportPreview from './ReportPreview.vue'
import { useAuthorText } from './use-author-text.ts'
import './messages.ts'

const { subject } = defineProps<{ subject: ReportSubject }>()
const navigation = useNavigation()
const notices = useNotices()
const place = usePlace()
const momentEdits = useMomentEdits()
const saveReport = useSaveReport()
const { fields, error: textError, problem, revision, onInput, store } = useAuthorText(subject)
const includesCode = ref(false)
const {
  data: draft,
  error,
  pending,
} = useQuery('reports.draft', () => [subject, currentLanguage.value, includesCode.value], {
  revision: () => [revision.value, momentEdits.revision],
  isLong: true,
})
// It stays while the next draft loads.
const offersCode = computed((before?: boolean) => draft.value?.offersCode ?? before ?? false)
const runIds = 'run' in subject ? [subject.run, subject.beside ?? []].flat() : []
const kind = ['campaign', 'run', 'pair'][runIds.length]!
/** In the report's order. */
const rowCounts = { question: 2, prediction: 2, notes: 3, conclusion: 4 } as const
const isSaving = ref(false)

let isOpen = true
const dismiss = whileInScope(() => {
  isOpen = false
  navigation.report = null
})
watch([() => navigation.route.view, () => navigation.route.view === 'workbench' && place.source], () =>
  dismiss(),
)

/** Text that could not be stored keeps the dialog open. */
async function close(): Promise<void> {
  if (await store()) dismiss()
}

async function save(format: DraftFormat): Promise<void> {
  if (isSaving.value) return
  isSaving.value = true
  await notices.attempt(async () => {
    await momentEdits.settled()
    if (!(await store())) return
    await until(pending).toBe(false)
    if (isOpen && error.value === null && (await saveReport(draft.value!, format))) await close()
  })
  isSaving.value = false
}
</script>

<template>
  <DialogRoot open @update:open="close">
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent class="dialog report" @interact-outside.prevent>
        <div class="form">
          <div class="line">
            <DialogTitle class="grow">{{ t('reportDialog.title') }}</DialogTitle>
            <button class="button quiet narrow" type="button" :aria-label="t('app.close')" @click="close">
              <Icon name="close" />
            </button>
          </div>
          <div class="fields">
            <DialogDescription class="small soft">{{
              t('reportDialog.about', { subject: kind })
            }}</DialogDescription>
            <ReadFailure :error="textError" />
            <template v-if="fields !== null">
              <label>
                <span class="small">{{ t('reportDialog.author') }}</span>
                <input v-model="fields.author" type="text" @input="onInput" />
              </label>
              <label v-for="(rows, field) in rowCounts" :key="field">
                <span class="small">{{
                  t(field === 'notes' ? 'bench.notes' : `reportDialog.${field}`)
                }}</span>
                <textarea v-model="fields[field]" :rows="rows" @input="onInput" />
              </label>
            </template>
            <label v-if="offersCode" class="choice">
              <input v-model="includesCode" type="checkbox" />{{ t('reportDialog.includeCode') }}
            </label>
            <ChosenMoments
              v-for="(runId, i) in runIds"
              :key="i"
              :run-id="runId"
              :title="
                kind === 'pair'
                  ? t('reportDialog.figuresOf', { letter: 'AB'[i]! })
                  : t('reportDialog.figures')
              "
            />
          </div>
          <div v-if="problem !== null" class="line">
            <p class="problem" role="alert">{{ problem }}</p>
            <button class="button" type="button" @click="dismiss()">{{ t('reportDialog.discard') }}</button>
          </div>
          <div class="line" role="group" :aria-label="t('reportDialog.saveAs')">
            <span class="grow" aria-live="polite">{{
              t(isSaving ? 'reportDialog.saving' : 'reportDialog.saveAs')
            }}</span>
            <button
              v-for="(name, format) in draftFormats"
              :key="format"
              class="button"
              :class="{ primary: format === 'docx' }"
              type="button"
              :data-format="format"
              :aria-disabled="isSaving || error !== null"
              @click="save(format)"
            >
              {{ name }}
            </button>
          </div>
        </div>
        <div class="preview" :aria-busy="pending">
          <ReadFailure v-if="error" :error="error" />
          <ReportPreview
            v-else-if="draft"
            :html="draft.html"
            :title="t('reportDialog.preview')"
            @escape="close"
          />
          <LoadingNote v-else />
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.report {
  top: 16px;
  display: grid;
  grid-template: minmax(0, 1fr) / 410px minmax(0, 1fr);
  width: min(1190px, calc(100vw - 32px));
  height: calc(100dvh - 32px);
  max-height: none;
}

.form,
.fields,
label {
  display: flex;
  flex-direction: column;
  gap: 2px;
}

.fields {
  flex: 1;
  gap: 8px;
  min-height: 0;
  padding: 0 16px 4px;
  overflow: auto;
}

.choice {
  flex-direction: row;
  align-items: center;
  gap: 6px;
}

textarea {
  resize: vertical;
}

.line {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  align-items: center;
  padding: 8px 16px;
}

.grow {
  flex: 1;
  white-space: nowrap;
}

.problem {
  color: var(--violation);
  overflow-wrap: anywhere;
}

.preview {
  overflow: hidden;
  border-left: 1px solid var(--line);
}

@media (width < 760px) {
  .report {
    grid-template: 90% 90% / minmax(0, 1fr);
  }
}
</style>
