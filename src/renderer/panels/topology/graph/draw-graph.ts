/** Redraws the Cytoscape graph for image export. */
import type { Core, EdgeSingular, NodeSingular } from 'cytoscape'
import type { DrawingContext } from '../../../kit/drawing/drawing.ts'

export function drawGraph(context: DrawingContext, core: Core): void {
  context.scale(core.zoom(), core.zoom())
  core.edges(':visible').forEach((edge) => drawLink(context, edge))
  core.nodes().forEach((node) => drawNode(context, node))
  context.setLineDash([])
  context.globalAlpha = 1
}

const dashes: { readonly [style: string]: readonly number[] } = { dashed: [6, 3], dotted: [1, 3] }

function drawLink(context: DrawingContext, edge: EdgeSingular): void {
  const [from, to] = [edge.sourceEndpoint(), edge.targetEndpoint()]
  const style = String(edge.style('line-style'))
  const dashPattern = String(edge.style('line-dash-pattern')).split(/[ ,]+/).map(Number)
  context.globalAlpha = Number(edge.style('line-opacity'))
  context.strokeStyle = String(edge.style('line-color'))
  context.lineWidth = Number.parseFloat(String(edge.style('width')))
  context.setLineDash(style === 'dashed' ? dashPattern : [...(dashes[style] ?? [])])
  context.beginPath()
  context.moveTo(from.x, from.y)
  context.lineTo(to.x, to.y)
  context.stroke()
}

function drawNode(context: DrawingContext, node: NodeSingular): void {
  const { x, y } = node.position()
  const width = Number.parseFloat(String(node.style('border-width')))
  context.setLineDash([...(dashes[String(node.style('border-style'))] ?? [])])
  context.beginPath()
  context.arc(x, y, node.width() / 2, 0, 2 * Math.PI)
  context.globalAlpha = Number(node.style('background-opacity'))
  context.fillStyle = String(node.style('background-color'))
  context.fill()
  context.globalAlpha = 1
  context.strokeStyle = String(node.style('border-color'))
  context.lineWidth = width
  context.stroke()
}
