<script setup lang="ts">
/** Compares the recorded run with its parent, or else with its last branch. */
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text/text.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useBranchTree } from '../../stores/run/branch-tree.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'

const branchTree = useBranchTree()
const workbench = useWorkbench()
const navigation = useNavigation()
const openComparison = useOpenComparison()
</script>

<template>
  <p v-if="branchTree.pair !== null && navigation.runAccess === 'full'" data-no-picture>
    <button class="button" type="button" @click="openComparison.pair(branchTree.pair)">
      <Icon name="compare" />{{
        t(branchTree.pair.right === workbench.runId ? 'compare.beside' : 'compare.besideLater')
      }}
    </button>
  </p>
</template>
