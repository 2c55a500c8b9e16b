<script setup lang="ts">
/** The stage of an incident: the cluster of the latest attempt, or the button that starts one. */
import type { IncidentStep } from '../../../../core/lab/incident/incident.ts'
import { t } from '../../../kit/text/text.ts'
import { useRunTitle } from '../../../stores/library/use-run-title.ts'
import { useOnCall } from '../../../stores/run/on-call.ts'
import { useSession } from '../../../stores/run/session/session.ts'
import LabBench from '../stages/LabBench.vue'
import ClusterActions from './ClusterActions.vue'

defineProps<{ step: IncidentStep; needsName: boolean }>()
const onCall = useOnCall()
const session = useSession()
const titleOf = useRunTitle()
</script>

<template>
  <LabBench v-if="onCall.isOnStage">
    <template #controls><ClusterActions v-if="onCall.canAct" :incident="step.incident" /></template>
  </LabBench>
  <div v-else class="call">
    <h2>{{ t('onCall.title') }}</h2>
    <p>{{ t('onCall.about') }}</p>
    <p>{{ t('onCall.rules') }}</p>
    <p v-if="needsName" class="soft">{{ t('onCall.needsName') }}</p>
    <template v-else>
      <button class="button primary" type="button" :disabled="session.isContinuing" @click="onCall.start()">
        {{ t(session.isContinuing ? 'onCall.starting' : 'onCall.start') }}
      </button>
      <p v-if="session.isActive" class="soft">
        {{ t('onCall.endsRun', { name: titleOf(session.state!.experiment.name) }) }}
      </p>
    </template>
  </div>
</template>

<style scoped>
.call {
  display: grid;
  justify-items: start;
  gap: 12px;
  max-width: 64ch;
  margin: 0 auto;
  padding: 12vh 24px 24px;
}

h2 {
  color: var(--text);
  font-size: 21px;
}
</style>
