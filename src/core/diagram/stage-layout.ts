/** The layout of the Cluster view: cards if they fit and circles if not, with the clients in their groups. */
import type { ClientId, NodeId } from '../model/identity.ts'
import type { LayoutHints } from '../model/display/layout-hints.ts'
import { cardLayout, type StageLayout } from './card-layout.ts'
import { clientColumn, clientWidthPx, outsideClients } from './client-places.ts'
import { drawnGrouping, type Group, type Grouping } from './grouping.ts'
import { headingPx, nodeLayout } from './node-layout.ts'

export interface Stage {
  readonly ids: readonly NodeId[]
  readonly clients: readonly ClientId[]
  readonly formation: LayoutHints
  readonly grouping: Grouping
  readonly hasCards: boolean
}

const marginPx = 12
/** The room between a column of clients and the circles. */
const clientMarginPx = 16

export function stageLayout(stage: Stage, width: number, height: number): StageLayout {
  const { ids, clients, formation, grouping } = stage
  const drawn = drawnGrouping(ids, grouping, formation)
  const whole = { ...drawn, groups: [{ members: ids, heading: drawn.heading, clients }], links: null }
  const box = { left: marginPx, top: 2, width: width - 2 * marginPx, height: height - 4 }
  const cards = stage.hasCards ? cardLayout(drawn.groups.length > 1 ? drawn : whole, clients, box) : null
  if (cards !== null) return cards
  // Clients lose their requests before nodes lose their labels.
  const wide = circleLayout(stage, width, height, clientWidthPx.full)
  const narrow = circleLayout(stage, width, height, clientWidthPx.narrow)
  const isAsGood = wide.label.height >= narrow.label.height && wide.regions.length >= narrow.regions.length
  return isAsGood && wide.radius >= 0.75 * narrow.radius ? wide : narrow
}

function circleLayout(
  { ids, clients, formation, grouping }: Stage,
  width: number,
  height: number,
  clientPx: number,
): StageLayout {
  const asidePx = clientPx + clientMarginPx
  const asideOf = (group: Group): number => ((group.clients ?? []).length === 0 ? 0 : asidePx)
  const layoutFrom = (left: number): ReturnType<typeof nodeLayout> =>
    nodeLayout(ids, { left, width: width - left, height }, formation, grouping, asideOf)
  const whole = layoutFrom(marginPx)
  const layout =
    outsideClients(clients, { groups: whole.regions }).length === 0 ? whole : layoutFrom(marginPx + asidePx)
  const inside = layout.regions.flatMap((region) => {
    const top = region.top + headingPx + 4
    const column = {
      left: region.left + 8,
      top,
      width: clientPx,
      height: region.top + region.height - top - 6,
    }
    return clientColumn(region.clients ?? [], column, 'right')
  })
  const column = { left: marginPx, top: 4, width: clientPx, height: height - 8 }
  const outside = clientColumn(outsideClients(clients, { groups: layout.regions }), column, 'right')
  return { ...layout, card: null, clients: [...outside, ...inside] }
}
