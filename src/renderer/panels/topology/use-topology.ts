/** The Cytoscape graph of the cluster. */
import { useResizeObserver } from '@vueuse/core'
import cytoscape, { type Core, type ElementDefinition } from 'cytoscape'
import {
  computed,
  markRaw,
  onBeforeUnmount,
  onMounted,
  shallowRef,
  watch,
  type Ref,
  type ShallowRef,
} from 'vue'
import { link } from '../../../core/fault/partition.ts'
import type { LinkFaults } from '../../../core/fault/link-faults.ts'
import type { NodeFrame } from '../../../contract/session.ts'
import { registerDrawing } from '../../kit/drawing.ts'
import { drawGraph } from './draw-graph.ts'
import { drawOnDemand } from './draw-on-demand.ts'
import { linkControl, portOf, type StageLayout } from '../../../core/diagram/card-layout.ts'
import { stageLayout, type Stage } from '../../../core/diagram/stage-layout.ts'
import { useNodeMotion } from './use-node-motion.ts'
import { isDrawnLink, isRarelyUsedLink } from '../../../core/diagram/node-layout.ts'
import type { NodePosition } from '../../../core/diagram/geometry.ts'
import { appearanceColour, nodeAppearance } from '../../stores/run/node-appearance.ts'
import { colourOf } from '../../kit/theme-colours.ts'
import { topologyStyle } from './topology-style.ts'

drawOnDemand()

export interface TopologyInput {
  readonly stage: Ref<Stage>
  readonly frames: Ref<readonly NodeFrame[]>
  readonly linkFaults: Ref<LinkFaults>
  readonly selected: Ref<string | null>
  readonly theme: Ref<string>
  readonly isStill: Ref<boolean>
  /** The width at the right edge that the cluster leaves free. */
  readonly asidePx: Ref<number>
}

export interface LinkClick {
  readonly from: string
  readonly to: string
  readonly clientX: number
  readonly clientY: number
}

export interface RegionClick {
  /** Null for a wall. */
  readonly site: string | null
  readonly clientX: number
  readonly clientY: number
}

export interface Topology {
  readonly layout: ShallowRef<StageLayout>
  /** Where the nodes are now, which differs from the layout while they move. */
  readonly positions: ShallowRef<ReadonlyMap<string, NodePosition>>
  readonly isMoving: Ref<boolean>
  readonly radius: Readonly<Ref<number>>
  readonly size: ShallowRef<{ readonly width: number; readonly height: number }>
  /** Highlights these links (`n1-n2`) as busy. */
  readonly highlight: (links: ReadonlySet<string>) => void
}

/**
 * Draws links, and the nodes' circles or the dots at which the links meet their cards, and reports clicks on links. One graph unit is one pixel, so that the other canvas layers
 * share its coordinates.
 */
export function useTopology(
  container: Ref<HTMLElement | null>,
  input: TopologyInput,
  onLink: (click: LinkClick) => void,
  onBackground: (event: MouseEvent) => void,
): Topology {
  const layout = shallowRef(stageLayout({ ...input.stage.value, ids: [], clients: [] }, 0, 0))
  const { positions, isMoving, jumpTo, moveTo } = useNodeMotion()
  const radius = computed(() => layout.value.radius)
  const size = shallowRef({ width: 0, height: 0 })
  let core: Core | null = null
  let paintedKey = ''

  function layOut(place: typeof jumpTo): void {
    if (core === null || container.value === null) return
    const { clientWidth: width, clientHeight: height } = container.value
    layout.value = stageLayout(input.stage.value, width - input.asidePx.value, height)
    size.value = { width, height }
    place(layout.value.positions)
    paintedKey = ''
    repaint()
  }
  const rearrange = (): void => layOut(isMoving.value ? moveTo : jumpTo)

  function repaint(): void {
    const key = renderKey(input)
    if (core === null || key === paintedKey) return
    paintedKey = key
    paint(core, input, layout.value)
  }

  function restyle(): void {
    core?.style(topologyStyle(colourOf))
    rearrange()
  }

  function rebuild(): void {
    core?.elements().remove()
    core?.add(elementsOf(input.stage.value.ids))
    restyle()
  }

  onMounted(() => {
    if (container.value === null) return
    core = markRaw(create(container.value, onLink))
    core.on('tap cxttap', (event) => event.target === core && onBackground(event.originalEvent))
    rebuild()
  })
  onBeforeUnmount(() => core?.destroy())
  useResizeObserver(container, rearrange)
  // Compared by value, because the stage is recomputed on many frames but rarely changes.
  watch(
    () => JSON.stringify(input.stage.value),
    () => layOut(input.isStill.value ? jumpTo : moveTo),
  )
  watch(positions, () => core !== null && placeNodes(core, positions.value, layout.value), { flush: 'sync' })
  watchInput(input, { rebuild, rearrange, repaint, restyle })
  const highlight = (links: ReadonlySet<string>): void => {
    if (core !== null) highlightLinks(core, links)
  }
  return { layout, positions, isMoving, radius, size, highlight }
}

/** Updates the graph when its input changes. */
function watchInput(
  { stage, asidePx, frames, linkFaults, selected, theme }: TopologyInput,
  actions: Readonly<Record<'rebuild' | 'rearrange' | 'repaint' | 'restyle', () => void>>,
): void {
  watch(() => stage.value.ids.join(), actions.rebuild)
  watch(asidePx, actions.rearrange)
  watch([frames, linkFaults, selected], actions.repaint)
  // The new theme's tokens are on the page only after this tick.
  watch(theme, actions.restyle, { flush: 'post' })
}

function highlightLinks(core: Core, links: ReadonlySet<string>): void {
  core.batch(() =>
    core.edges().forEach((edge) => {
      edge.toggleClass('busy', links.has(edge.id()))
    }),
  )
}

function elementsOf(ids: readonly string[]): ElementDefinition[] {
  const pairs = ids.flatMap((source, i) => ids.slice(i + 1).map((target) => ({ source, target })))
  return [
    ...ids.map((id) => ({ group: 'nodes' as const, data: { id } })),
    ...pairs.map(({ source, target }) => ({
      group: 'edges' as const,
      data: { id: `${source}-${target}`, source, target, bend: 0 },
    })),
  ]
}

const portPx = 6

function placeNodes(
  core: Core,
  positions: ReadonlyMap<string, NodePosition>,
  { card, radius }: StageLayout,
): void {
  core.resize()
  core.viewport({ zoom: 1, pan: { x: 0, y: 0 } })
  const diameter = card === null ? radius * 2 : portPx
  core.batch(() => {
    for (const [id, position] of positions) {
      const { x, y } = card === null ? position : portOf(position, card)
      core.getElementById(id).position({ x, y }).style({ width: diameter, height: diameter })
    }
    if (card === null) return
    core.edges().forEach((edge) => {
      const [a, b] = [positions.get(edge.source().id()), positions.get(edge.target().id())]
      if (a === undefined || b === undefined) return
      // Cytoscape measures a control point's distance to the right of the link's direction.
      const depth = linkControl(a, b, card).y - (portOf(a, card).y + portOf(b, card).y) / 2
      edge.data('bend', depth * Math.sign(b.x - a.x))
    })
  })
}

/** Frames arrive many times a second and rarely change what is drawn here. */
function renderKey({ frames, linkFaults, selected }: TopologyInput): string {
  const nodeKeys = frames.value.map((frame) => `${frame.node} ${nodeAppearance(frame)}`)
  const { cut, lossy, slow } = linkFaults.value
  const links = [cut, lossy, slow].map((set) => [...set].join(' '))
  return [...nodeKeys, ...links, selected.value ?? ''].join('|')
}

function paint(
  core: Core,
  { stage, frames, linkFaults, selected }: TopologyInput,
  layout: StageLayout,
): void {
  const { ids, formation } = stage.value
  const colour = colourOf
  const byNode = new Map(frames.value.map((frame) => [frame.node, frame]))
  core.batch(() => {
    for (const id of ids) {
      const appearance = nodeAppearance(byNode.get(id))
      const node = core.getElementById(id)
      node.classes([layout.card === null ? appearance : 'port', selected.value === id ? 'selected' : ''])
      node.data('colour', colour(appearanceColour(appearance)))
    }
    core.edges().forEach((edge) => {
      const [from, to] = [edge.data('source') as string, edge.data('target') as string]
      const fault = linkFaultClass(linkFaults.value, from, to)
      const isAcross = !isDrawnLink(layout, from, to)
      const far = isAcross || isRarelyUsedLink(formation, from, to) ? 'far' : ''
      edge.classes([
        isAcross && fault.startsWith('cut') ? 'absent' : fault,
        far,
        layout.card === null ? '' : 'bent',
        [from, to].some((node) => nodeAppearance(byNode.get(node)) === 'leader') ? 'led' : '',
        edge.hasClass('busy') ? 'busy' : '',
      ])
    })
  })
}

function create(container: HTMLElement, onLink: (click: LinkClick) => void): Core {
  const core = cytoscape({
    container,
    style: topologyStyle(colourOf),
    userZoomingEnabled: false,
    userPanningEnabled: false,
    boxSelectionEnabled: false,
    autoungrabify: true,
    autounselectify: true,
  })
  registerDrawing(container, (context) => drawGraph(context, core))
  core.on('tap cxttap', 'edge', (event) => {
    const { clientX, clientY } = event.originalEvent
    const target = event.target as { data(name: string): string }
    onLink({ from: target.data('source'), to: target.data('target'), clientX, clientY })
  })
  core.on('mouseover', 'edge', (event) =>
    (event.target as { addClass(name: string): void }).addClass('hovered'),
  )
  core.on('mouseout', 'edge', (event) =>
    (event.target as { removeClass(name: string): void }).removeClass('hovered'),
  )
  return core
}

/** In order of precedence: cut both ways, cut one way, lossy, slow. */
function linkFaultClass({ cut, lossy, slow }: LinkFaults, a: string, b: string): string {
  const [isCutForward, isCutBackward] = [cut.has(link(a, b)), cut.has(link(b, a))]
  if (isCutForward && isCutBackward) return 'cut'
  if (isCutForward) return 'cut-there'
  if (isCutBackward) return 'cut-back'
  if (lossy.has(link(a, b)) || lossy.has(link(b, a))) return 'lossy'
  return slow.has(link(a, b)) || slow.has(link(b, a)) ? 'slow' : ''
}
