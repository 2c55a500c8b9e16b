/** The routes along which messages are drawn. */
import { computed } from 'vue'
import { curvePoint, distance, interpolate, type Point } from '../../../../core/diagram/geometry.ts'
import { isDrawnLink } from '../../../../core/diagram/region-layout.ts'
import { useServices } from '../../../stores/run/use-maelstrom-names.ts'
import type { Route, RouteOf } from './message-flights.ts'
import { routeTo } from '../layout/route-to.ts'
import { servicePositions } from '../layout/service-layout.ts'
import type { Topology } from '../graph/use-topology.ts'

/** Messages between nodes follow their link; those of clients and services curve around the nodes in between. */
export function useRoutes({ layout, positions, size }: Topology): RouteOf {
  const services = useServices()
  const planned = computed(() => ({
    ports: new Map([
      ...layout.value.clients.flatMap(({ clients, port }) =>
        clients.map((client) => [client, port] as const),
      ),
      ...servicePositions(services.value, size.value),
    ]),
    /** Curves are planned once for the nodes' final places, and not on every step of their way there. */
    controls: new Map<string, Point>(),
  }))
  const known = computed(() => ({
    ...planned.value,
    nodes: positions.value,
    routes: new Map<string, Route | null>(),
  }))

  function routeBetween(sender: string, receiver: string): Route | null {
    const { ports, controls, nodes } = known.value
    const [from, to] = [sender, receiver].map((id) => nodes.get(id) ?? ports.get(id))
    if (from === undefined || to === undefined) return null
    const [leaves, arrives] = [nodes.has(sender), nodes.has(receiver)]
    let control = interpolate(from, to, 0.5)
    if (leaves !== arrives) {
      const [port, node] = arrives ? [from, receiver] : [to, sender]
      const key = `${port.x} ${port.y} ${node}`
      control = controls.get(key) ?? routeTo(port, layout.value.places.get(node)!, layout.value)
      controls.set(key, control)
    }
    const rimPx = layout.value.size.radius + 1
    const rimAt = (end: Point, other: Point): number => {
      let t = 0
      while (t < 0.45 && distance(curvePoint(end, control, other, t), end) < rimPx) t += 0.005
      return t
    }
    const route = {
      from,
      to,
      control,
      start: leaves ? rimAt(from, to) : 0,
      end: 1 - (arrives ? rimAt(to, from) : 0),
    }
    if (!leaves || !arrives || isDrawnLink(layout.value, sender, receiver)) return route
    const { left, width } = layout.value.regions.find(({ members }) => members.includes(sender))!
    return { ...route, wall: ((to.x > from.x ? left + width : left) - from.x) / (to.x - from.x) }
  }

  return ({ from, to }) => {
    const { routes } = known.value
    const key = `${from} ${to}`
    return routes.getOrInsertComputed(key, () => routeBetween(from, to))
  }
}
