<script setup lang="ts">
/** The run in which the test found a failure, as a sequence diagram. */
import LoadingNote from '../../kit/LoadingNote.vue'
import { t } from '../../kit/text/text.ts'
import SequenceDiagram from '../summary/SequenceDiagram.vue'
import { readSequence } from '../../stores/code-board/found-run.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import ReadFailure from '../../kit/ReadFailure.vue'

const { found } = defineProps<{ found: { readonly run: string; readonly check: string } }>()

const { data: sequence, error } = useQuery(readSequence, () => [found.run, found.check])
</script>

<template>
  <div class="found">
    <ReadFailure v-if="error" :error="error" />
    <LoadingNote v-else-if="sequence === undefined" />
    <p v-else class="soft note">{{ t(sequence ? 'codeBoard.sequenceAbout' : 'codeBoard.noRun') }}</p>
    <SequenceDiagram v-if="sequence" :sequence="sequence" />
  </div>
</template>

<style scoped>
.found {
  overflow: auto;
  padding: 0 4px;
}

.note {
  padding: 0 16px;
}
</style>
