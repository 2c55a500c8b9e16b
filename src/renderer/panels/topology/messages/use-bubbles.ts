/** The bubbles of the topology: what the messages in flight say in a pause, and where that stands. */
import { computed, type ComputedRef, type Ref } from 'vue'
import type { MessageMark } from '../../../../contract/session.ts'
import {
  bubbleAt,
  inFocus,
  quotesOf,
  type Bubble,
  type BubbleText,
  type Focus,
  type Quote,
} from '../../../../core/diagram/bubbles.ts'
import { intersects, padded, segmentsAmong, type Box, type Point } from '../../../../core/diagram/geometry.ts'
import { isClient } from '../../../../core/model/identity.ts'
import { indexAfter } from '../../../kit/index-after.ts'
import { stable } from '../../../kit/stable.ts'
import { t } from '../../../kit/text/text.ts'
import { useOperations } from '../../../stores/run/operations.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { messageWords } from './message-words.ts'
import type { MarkStyles } from './use-mark-styles.ts'
import type { ShownMessages } from './use-messages-in-flight.ts'
import type { NodeLook } from '../nodes/use-node-looks.ts'
import type { Topology } from '../graph/use-topology.ts'

export interface ShownBubble extends Bubble {
  readonly node: string
  readonly sender: Point
  /** A colour token. */
  readonly colour: string
  /** The last of the messages that it stands for. */
  readonly mark: MessageMark
}

interface BubbleInput {
  readonly topology: Topology
  readonly inFlight: ShownMessages
  readonly styles: MarkStyles
  readonly looks: Readonly<Ref<ReadonlyMap<string, NodeLook>>>
  /** The boxes that no bubble may cover. */
  readonly covered: Readonly<Ref<readonly Box[]>>
  readonly focus: () => Focus | undefined
}

type Said = BubbleText & Pick<ShownBubble, 'node' | 'colour' | 'mark'>

/** Empty while the run plays, when nobody could read them, and in a crowded layout. */
export function useBubbles(input: BubbleInput): ComputedRef<readonly ShownBubble[]> {
  const { topology, covered } = input
  const said = useSaid(input)
  /** Each sender's last place in this layout, where its next bubble appears too. */
  const corners = computed(() => ({ layout: topology.layout.value, boxes: new Map<string, Box>() }))

  return computed((before = []) => {
    if (said.value.length === 0 || topology.isMoving.value) return before.length === 0 ? before : []
    const { layout, boxes } = corners.value
    const shown = (text: Said): Bubble | undefined =>
      before.find((bubble) => bubble.node === text.node && boxes.has(text.node))
    const fixed = covered.value
    const placed: ShownBubble[] = []
    // Those that are on the stage choose first, so that they keep their places.
    for (const text of said.value.toSorted((a, b) => Number(!shown(a)) - Number(!shown(b)))) {
      const sender = layout.places.get(text.node)
      if (sender === undefined) continue
      const region = layout.regions.find(
        ({ outline, members }) => outline === 'cut' && members.includes(text.node),
      )
      const bounds = region === undefined ? padded(layout.bounds, -1) : padded(region, -4)
      const later = said.value.filter(
        (other) => other !== text && !placed.some(({ node }) => node === other.node),
      )
      const others = [...placed, ...later.flatMap((other) => shown(other) ?? [])].map((box) => padded(box, 5))
      const around = {
        sender,
        bounds,
        taken: [...fixed.filter((box) => intersects(box, bounds)), ...others],
        links: segmentsAmong(
          [...layout.places].flatMap(([node, at]) => ((region?.members.includes(node) ?? true) ? [at] : [])),
        ),
      }
      // A side without room lets its bubble reach over the wall.
      const whole = { ...around, bounds: padded(layout.bounds, -1), taken: [...fixed, ...others] }
      const bubble =
        bubbleAt(text, around, boxes.get(text.node)) ??
        (region === undefined ? null : bubbleAt(text, whole, boxes.get(text.node)))
      if (bubble === null) continue
      boxes.set(text.node, bubble)
      placed.push({ ...bubble, node: text.node, colour: text.colour, mark: text.mark, sender })
    }
    return placed
  })
}

function useSaid({ topology, inFlight, styles, looks, focus }: BubbleInput): ComputedRef<readonly Said[]> {
  const workbench = useWorkbench()
  const operations = useOperations()
  /** A message after an answer still belongs to its request, until a client sends the next one. */
  const extended = stable((): Focus => {
    const { subjects = [], request = null, isOngoing = false } = focus() ?? {}
    if (request === null) return { subjects, request, isOngoing }
    const { events } = operations
    let next = indexAfter(events, request.untilUs)
    while (next < events.length && events[next]!.kind !== 'invoked') next++
    return { subjects, request: { ...request, untilUs: events[next]?.timeUs ?? Infinity } }
  })
  const isQuoted = (mark: MessageMark): boolean =>
    !isClient(mark.from) && !isClient(mark.to) && !mark.isHousekeeping && !styles.styleOf(mark).isHeartbeat

  const marks = computed((before: readonly MessageMark[] = []) => {
    const frozen = inFlight.frozen.value
    if (frozen === null || !topology.layout.value.size.isRoomy) return before.length === 0 ? before : []
    const isRunning = ({ from }: MessageMark): boolean =>
      (looks.value.get(from)?.appearance ?? 'down') !== 'down'
    const current = frozen
      .filter((mark) => isQuoted(mark) && isRunning(mark) && styles.isShown(mark))
      .sort((a, b) => a.seq - b.seq)
    const next = inFocus(current, extended.value)
    return next.length === before.length && next.every((mark, i) => mark === before[i]) ? before : next
  })

  const quotes = computed(() => {
    const info = workbench.protocol
    if (info === null) return []
    const messages = marks.value.map((mark) => ({ ...mark, ...messageWords(info, mark) }))
    return quotesOf(messages).map((quote) => ({
      ...quote,
      last: marks.value.findLast(({ from }) => from === quote.from)!,
    }))
  })

  const listOf = (nodes: readonly string[]): string => nodes.join(t('text.listSeparator'))
  const isToAll = ({ to }: Quote): boolean => to.length > 2 && to.length >= looks.value.size - 1
  return stable(() =>
    quotes.value.map((quote) => {
      // The bubble's address must hold for the others, too.
      const others = quote.others.filter((node) => {
        const { to } = marks.value.findLast(({ from }) => from === node)!
        return isToAll(quote) || quote.to.includes(to)
      })
      return {
        node: quote.from,
        mark: quote.last,
        name: quote.name,
        address: isToAll(quote) ? t('topology.toAll') : t('topology.to', { nodes: listOf(quote.to) }),
        text:
          others.length === 0 ? quote.text : t('topology.too', { text: quote.text, nodes: listOf(others) }),
        colour: styles.styleOf(quote.last).colour,
      }
    }),
  )
}
