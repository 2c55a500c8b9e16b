/** Decides where the window opens. Sizes are in device-independent pixels. */
import type { Rectangle } from 'electron'

/** The bounds are those of the window when it is not maximised. */
export interface WindowPlace extends Rectangle {
  readonly isMaximized: boolean
}

export interface Placement extends WindowPlace {
  readonly minWidth: number
  readonly minHeight: number
}

const preferred = { width: 1440, height: 900 }
const smallest = { width: 1024, height: 640 }
/** Room for the title bar and borders, which X11 adds outside a window's bounds. */
const frame = { width: 16, height: 64 }

/**
 * Returns the remembered place, moved and shrunk into the work area that holds most of it. If there is none, the window
 * is centred in the first area, and maximised if that is small. `remembered` is a `WindowPlace` as JSON, or any text.
 */
export function placeWindow(remembered: string, workAreas: readonly Rectangle[]): Placement {
  const minWidth = Math.min(smallest.width, ...workAreas.map(({ width }) => width - frame.width))
  const minHeight = Math.min(smallest.height, ...workAreas.map(({ height }) => height - frame.height))
  const place = parsePlace(remembered)
  const area = place && workAreas.toSorted((a, b) => overlap(b, place) - overlap(a, place))[0]!
  if (place === null || area === null || overlap(area, place) === 0)
    return { ...centred(workAreas[0]!), minWidth, minHeight }
  const width = clamp(place.width, minWidth, area.width)
  const height = place.height > area.height ? area.height - frame.height : Math.max(place.height, minHeight)
  const x = clamp(place.x, area.x, area.x + area.width - width)
  const y = clamp(place.y, area.y, area.y + area.height - height)
  return { x, y, width, height, isMaximized: place.isMaximized, minWidth, minHeight }
}

function centred(area: Rectangle): WindowPlace {
  const width = Math.min(preferred.width, area.width - frame.width)
  const height = Math.min(preferred.height, area.height - frame.height)
  const x = area.x + Math.floor((area.width - width) / 2)
  const y = area.y + Math.floor((area.height - height) / 2)
  return { x, y, width, height, isMaximized: width < preferred.width || height < preferred.height }
}

function parsePlace(text: string): WindowPlace | null {
  try {
    const place = JSON.parse(text) as WindowPlace
    const hasBounds = [place.x, place.y, place.width, place.height].every(Number.isInteger)
    return hasBounds && typeof place.isMaximized === 'boolean' ? place : null
  } catch {
    return null
  }
}

function overlap(a: Rectangle, b: Rectangle): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return Math.max(0, width) * Math.max(0, height)
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max)
}
