import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { RunFamily } from '../../../contract/run.ts'
import { useReplay } from './replay.ts'
import { useQuery } from '../host/use-query.ts'
import { useOnCall } from './on-call.ts'

/**
 * The branch tree that the workbench's recorded run belongs to; null if no run is open or the tree has not loaded yet.
 */
export const useBranchTree = defineStore('branch-tree', () => {
  const onCall = useOnCall()
  const replay = useReplay()
  const { data } = useQuery('runs.branchTree', () =>
    replay.detail === null || onCall.isShown ? null : [replay.detail.summary.id],
  )
  // The tree stays while another of its runs is opened.
  const tree = computed((before: RunFamily | null = null) => {
    const members = before === null ? [] : [before.root, ...before.branches]
    return data.value ?? (members.some(({ id }) => id === replay.detail?.summary.id) ? before : null)
  })
  /** The runs to compare by default: the shown run and its parent, or else its latest branch. */
  const pair = computed(() => {
    const id = replay.detail?.summary.id
    if (tree.value === null || id === undefined) return null
    const { root, branches } = tree.value
    const ownBranch = branches.find((branch) => branch.id === id)
    const isSaved = (run: string): boolean =>
      run === root.id || branches.some((branch) => branch.id === run && branch.isKept)
    if (ownBranch !== undefined && isSaved(ownBranch.of)) return { left: ownBranch.of, right: id }
    const last = branches.findLast((branch) => branch.of === id && branch.isKept)
    return last === undefined ? null : { left: id, right: last.id }
  })
  return { tree, pair }
})
