import { defineStore } from 'pinia'
import { ref, shallowRef } from 'vue'
import type { MessageMark } from '../../../contract/session.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { LogRow } from '../../../core/model/node-view.ts'

export type Side = 'events' | 'faults' | 'experiment' | 'notes'

/** What the person looks at: a node or a message, and a moment on the one time axis. */
export const useSelection = defineStore('selection', () => {
  const node = ref<NodeId | null>(null)
  /** An entry of the logs, a transaction or a key, as that node has it. */
  const entry = shallowRef<{ readonly node: NodeId; readonly index: LogRow['index'] } | null>(null)
  /** The message that is open beside the picture. */
  const message = shallowRef<MessageMark | null>(null)
  /** The moment under the pointer; null when it is elsewhere. */
  const hoverUs = ref<number | null>(null)
  /** The moment that was clicked. */
  const pinnedUs = ref<number | null>(null)
  /** The feed tells of this node only. */
  const feedNode = ref<NodeId | null>(null)
  const storyIsOpen = ref(false)
  /** What stands beside the picture while nothing is open there. */
  const side = ref<Side>('experiment')
  /** The inside of the chosen node has the place beside the picture. */
  const inspectorIsOpen = ref(false)
  /** The check whose evidence is shown. */
  const check = ref<string | null>(null)

  /** Undefined: there is no such node. */
  function inspect(id: NodeId | undefined): void {
    if (id === undefined) return
    message.value = null
    node.value = id
    inspectorIsOpen.value = true
  }

  function open(mark: MessageMark): void {
    inspectorIsOpen.value = false
    message.value = mark
  }

  function clear(): void {
    node.value = null
    entry.value = null
    hoverUs.value = null
    pinnedUs.value = null
    feedNode.value = null
    check.value = null
    closeDrawers()
  }

  /** True when one was open. */
  function closeDrawers(): boolean {
    const wasOpen = storyIsOpen.value || inspectorIsOpen.value || message.value !== null
    storyIsOpen.value = false
    inspectorIsOpen.value = false
    message.value = null
    return wasOpen
  }

  /** Opens a tab of the side, whatever was open there. */
  function turnTo(tab: Side): void {
    closeDrawers()
    side.value = tab
  }

  const drawers = { side, turnTo, storyIsOpen, inspectorIsOpen, closeDrawers }
  return { node, entry, message, hoverUs, pinnedUs, feedNode, check, inspect, open, clear, ...drawers }
})
