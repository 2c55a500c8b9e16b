/** Draws a moment of a cluster as SVG: the ring of nodes beside their files. */
import { formatText } from '../../text/format.ts'
import { wrapText } from '../../text/text-width.ts'
import { element, steps, type Markup } from '../result/markup.ts'
import { exchangePx } from './exchange.ts'
import { filesMarkup, filesSize } from './files.ts'
import { networkMarkup } from './network.ts'
import type { ClusterScene, DrawingOptions } from './scene.ts'
import { colours, textDefaults } from './shapes.ts'

const marginPx = 2
const gapPx = 12
const ringPxMin = 290
/** The room that the ring needs for each node beyond five. */
const nodePx = 16
const besideNodesMax = 9
const heading = { size: 17, isBold: true, linePx: 28 }

/**
 * The files go below the ring if there are more than nine nodes, or if they are too wide. A screen shows the result with
 * `MarkupView`, and a report with `markupText`. It takes its theme from the page.
 */
export function clusterDrawing(scene: ClusterScene, options: DrawingOptions): Markup {
  const { disks, nodes, exchange } = scene
  const width = options.width - 2 * marginPx
  const title = formatText(scene.title, options.language)
  const lines = options.isCompact ? [] : wrapText(title, width, heading, 3)
  const top = marginPx + heading.linePx * lines.length
  const files = disks === null ? { width: 0, height: 0 } : filesSize(disks, options)
  const ringPx = width - files.width - gapPx
  const isBeside =
    disks !== null &&
    nodes.length <= besideNodesMax &&
    ringPx >= ringPxMin + nodePx * Math.max(0, nodes.length - 5) + (exchange ? exchangePx : 0)
  const room = {
    left: marginPx,
    top,
    width: isBeside ? ringPx : width,
    height: Math.max(options.isCompact ? 186 : 268, isBeside ? files.height : 0),
  }
  const network = networkMarkup(scene, room, options)
  const filesBox = isBeside
    ? {
        ...files,
        left: marginPx + ringPx + gapPx,
        top: Math.max(top, (top + network.bottom - files.height) / 2),
      }
    : { ...files, left: marginPx, top: network.bottom + gapPx, width }
  const height =
    Math.ceil(Math.max(network.bottom, disks === null ? 0 : filesBox.top + files.height)) + marginPx
  return element(
    'svg',
    { viewBox: steps`0 0 ${options.width} ${height}`, role: 'img', 'aria-label': title, ...textDefaults },
    lines.map((line, i) => headingLine(line, i, exchange?.request ?? '')),
    network.content,
    disks && filesMarkup(disks, filesBox, options),
  )
}

/** The user's request has the colour of its client and of its cells. */
function headingLine(line: string, index: number, request: string): Markup {
  const parts = request === '' ? [line] : line.split(request)
  return element(
    'text',
    {
      x: marginPx,
      y: heading.size + index * heading.linePx,
      'text-anchor': 'start',
      'font-size': heading.size,
      'font-weight': 600,
    },
    parts.map((part, i) => [i > 0 && element('tspan', { fill: colours.own }, request), part]),
  )
}
