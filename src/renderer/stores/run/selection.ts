/** The store for the user's selection: a node or a message, and a time on the time axis. */
import { defineStore } from 'pinia'
import { computed, ref, shallowRef } from 'vue'
import type { MessageMark } from '../../../contract/session.ts'
import type { ClientId, NodeId } from '../../../core/model/identity.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import type { RunMoment } from '../../../core/replay/segment.ts'

export type SidePanel = 'notes' | 'code'

export const useSelection = defineStore('selection', () => {
  const node = ref<NodeId | null>(null)
  /** The client that sends the user's requests; null for the first. */
  const client = ref<ClientId | null>(null)
  /** The message shown in the side panel. */
  const message = shallowRef<MessageMark | null>(null)
  /** It is open in its row of the transcript, and so needs no panel there. */
  const messageIsInRow = ref(false)
  /** The time that was clicked. */
  const pinnedUs = ref<number | null>(null)
  /** The playhead that Undo has set, which may lie between the events of one microsecond. */
  const undone = shallowRef<RunMoment | null>(null)
  /** Filters the feed to this node. */
  const feedNode = ref<NodeId | null>(null)
  /** Receives the events that the user chooses in the feed, while a question asks for one. */
  const eventPicker = shallowRef<((event: TraceEvent) => void) | null>(null)
  /** The run whose sequence diagram was asked for. */
  const counterexampleRun = ref<string | null>(null)
  const side = useStoredForm<{ panel: SidePanel | null }>('side', { panel: null })
  /** The content of the side panel while no details are open; null if it is closed. */
  const panel = computed({ get: () => side.value.panel, set: (next) => void (side.value.panel = next) })
  /** The side panel shows the inspector for the selected node. */
  const inspectorIsOpen = ref(false)
  /** Set to open the form that injects a fault, once its button is shown. */
  const wantsFaultForm = ref(false)
  /** The check whose counterexample is shown. */
  const check = ref<string | null>(null)

  /** Opens the inspector for a node; does nothing for undefined. */
  function inspect(id: NodeId | undefined): void {
    if (id === undefined) return
    message.value = null
    node.value = id
    inspectorIsOpen.value = true
  }

  function selectMessage(mark: MessageMark, { isInRow = false } = {}): void {
    messageIsInRow.value = isInRow
    inspectorIsOpen.value = false
    message.value = mark
  }

  function clear(): void {
    node.value = null
    client.value = null
    pinnedUs.value = null
    feedNode.value = null
    check.value = null
    counterexampleRun.value = null
    closeDrawers()
  }

  /** Closes all detail panels; returns true if one was open. */
  function closeDrawers(): boolean {
    const wasOpen = inspectorIsOpen.value || message.value !== null
    inspectorIsOpen.value = false
    message.value = null
    return wasOpen
  }

  function openPanel(next: SidePanel): void {
    closeDrawers()
    panel.value = next
  }

  const isPanelShown = (which: SidePanel): boolean =>
    panel.value === which && !inspectorIsOpen.value && message.value === null

  function togglePanel(which: SidePanel): void {
    if (isPanelShown(which)) panel.value = null
    else openPanel(which)
  }

  const drawers = { panel, openPanel, isPanelShown, togglePanel, inspectorIsOpen, closeDrawers }
  return {
    node,
    client,
    message,
    messageIsInRow,
    pinnedUs,
    undone,
    feedNode,
    eventPicker,
    check,
    counterexampleRun,
    wantsFaultForm,
    inspect,
    selectMessage,
    clear,
    ...drawers,
  }
})
