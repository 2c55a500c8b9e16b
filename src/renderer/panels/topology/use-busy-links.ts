/** Highlights the links that carried a message just before the playhead. */
import { watch } from 'vue'
import { isClient } from '../../../core/model/identity.ts'
import { isService } from '../../../core/model/external/maelstrom-settings.ts'
import type { MessageMark } from '../../../contract/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import type { Topology } from './use-topology.ts'
import type { ShownMessages } from './use-messages-in-flight.ts'

/** A link counts as busy for this long after a message, and longer if messages are sampled. */
const busyForUs = { all: 100_000, sample: 300_000 }

/**
 * Larger clusters get no highlighting, because hundreds of links are slow to draw and the message marks already show
 * the traffic.
 */
const nodesMax = 12

export function useBusyLinks({ messages, frozen }: ShownMessages, { highlight, positions }: Topology): void {
  const workbench = useWorkbench()
  let recent: readonly MessageMark[] = []
  let lastKey = ''

  watch(
    [messages, frozen, positions],
    ([{ sample, of: total }, frozen]) => {
      if (workbench.ids.length > nodesMax) return
      const sinceUs = workbench.nowUs - (total > sample.length ? busyForUs.sample : busyForUs.all)
      recent = [...recent, ...sample].filter(({ sentUs }) => sentUs >= sinceUs && sentUs <= workbench.nowUs)
      const links = new Set(
        (frozen ?? recent).flatMap(({ from, to }) => linkBetween(from, to, workbench.ids)),
      )
      const key = [...links].sort().join()
      if (key === lastKey) return
      lastKey = key
      highlight(links)
    },
    { flush: 'post' },
  )
}

/** The link's id in the graph, with the earlier node first. */
function linkBetween(a: string, b: string, ids: readonly string[]): readonly string[] {
  if ([a, b].some((end) => isClient(end) || isService(end))) return []
  return [ids.indexOf(a) < ids.indexOf(b) ? `${a}-${b}` : `${b}-${a}`]
}
