<script setup lang="ts">
/** The workbench's open tab. */
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import NoRun from '../cluster/NoRun.vue'
import { tabs } from './tab-table.ts'

const workbench = useWorkbench()
const stage = useStageView()
const root = useTemplateRef<HTMLElement>('root')
/** Cluster can show the nodes before they run. */
const lacksRun = computed(() => stage.showsRun && stage.view !== 'cluster' && !workbench.hasRun)

onMounted(() => (stage.element = root.value))
onBeforeUnmount(() => {
  if (stage.element === root.value) stage.element = null
})
</script>

<template>
  <div ref="root" class="stage stack" :data-tab="stage.view">
    <NoRun v-if="lacksRun" class="nothing" />
    <component :is="tabs[stage.view].component" v-else class="fill"
      ><template v-if="$slots.beside" #beside><slot name="beside" /></template
    ></component>
  </div>
</template>

<style scoped>
.stage {
  position: relative;
  background: var(--ground);
  container-type: inline-size;
}

.nothing {
  max-width: 560px;
  padding: 24px;
  margin: auto;
  text-align: center;
}
</style>
