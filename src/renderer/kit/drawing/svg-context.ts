/** Records canvas drawing as SVG, for exported images. */
import { escapeHtml as escaped } from '../../../core/report/svg.ts'

interface DrawState {
  readonly scale: readonly [x: number, y: number]
  readonly clip: string
  readonly fillStyle: string
  readonly strokeStyle: string
  readonly lineWidth: number
  readonly lineCap: string
  readonly lineJoin: string
  readonly dash: readonly number[]
  readonly globalAlpha: number
  readonly font: string
  readonly textBaseline: string
}

/** Beyond the edges of any drawing. */
const farPx = 10_000

/** A stand-in for a canvas context that records the drawing as SVG. It implements only the calls that the app uses. */
export class SvgContext {
  fillStyle = '#000'
  strokeStyle = '#000'
  lineWidth = 1
  lineCap: CanvasLineCap = 'butt'
  lineJoin: CanvasLineJoin = 'miter'
  globalAlpha = 1
  font = '10px sans-serif'
  textBaseline: CanvasTextBaseline = 'alphabetic'
  readonly #parts: string[] = []
  readonly #saved: DrawState[] = []
  readonly #name: string
  #scale: DrawState['scale'] = [1, 1]
  #dash: readonly number[] = []
  #clip = ''
  #clipCount = 0
  #path = ''

  /** `name` prefixes this drawing's ids, to keep them unique within one SVG file. */
  constructor(name: string) {
    this.#name = name
  }

  /** Everything drawn so far. */
  get content(): string {
    return this.#parts.join('')
  }

  save(): void {
    const { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha, font, textBaseline } = this
    const styles = { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin, globalAlpha, font, textBaseline }
    this.#saved.push({ ...styles, scale: this.#scale, clip: this.#clip, dash: this.#dash })
  }

  restore(): void {
    const state = this.#saved.pop()
    if (state === undefined) return
    const { scale, clip, dash, ...styles } = state
    Object.assign(this, styles)
    this.#scale = scale
    this.#clip = clip
    this.#dash = dash
  }

  scale(x: number, y: number): void {
    this.#scale = [this.#scale[0] * x, this.#scale[1] * y]
  }

  setLineDash(dash: readonly number[]): void {
    this.#dash = dash
  }

  beginPath(): void {
    this.#path = ''
  }

  closePath(): void {
    this.#path += 'Z'
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${formatCoordinate(x)} ${formatCoordinate(y)}`
  }

  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${formatCoordinate(x)} ${formatCoordinate(y)}`
  }

  quadraticCurveTo(...points: readonly [number, number, number, number]): void {
    this.#path += `Q${points.map(formatCoordinate).join(' ')}`
  }

  bezierCurveTo(...points: readonly [number, number, number, number, number, number]): void {
    this.#path += `C${points.map(formatCoordinate).join(' ')}`
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.#path += rectPath(x, y, width, height)
  }

  /** Draws two half arcs, because one SVG arc cannot be a full circle. */
  arc(x: number, y: number, radius: number, from: number, to: number, isCounterclockwise = false): void {
    const at = (angle: number): string =>
      `${formatCoordinate(x + radius * Math.cos(angle))} ${formatCoordinate(y + radius * Math.sin(angle))}`
    const half = `A${formatCoordinate(radius)} ${formatCoordinate(radius)} 0 0 ${isCounterclockwise ? 0 : 1}`
    const begin = this.#path === '' || this.#path.endsWith('Z') ? 'M' : 'L'
    this.#path += `${begin}${at(from)}${half} ${at((from + to) / 2)}${half} ${at(to)}`
  }

  fill(): void {
    this.#draw(`<path d="${this.#path}" ${paintAttributes('fill', this.fillStyle)}/>`)
  }

  stroke(): void {
    this.#draw(`<path d="${this.#path}" fill="none" ${this.#strokeAttributes()}/>`)
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.#draw(`<rect ${boxAttributes(x, y, width, height)} ${paintAttributes('fill', this.fillStyle)}/>`)
  }

  strokeRect(x: number, y: number, width: number, height: number): void {
    this.#draw(`<rect ${boxAttributes(x, y, width, height)} fill="none" ${this.#strokeAttributes()}/>`)
  }

  /** SVG cannot erase, so everything drawn so far is clipped to the outside of the rectangle. */
  clearRect(x: number, y: number, width: number, height: number): void {
    if (this.#parts.length === 0) return
    const id = `${this.#name}-${this.#clipCount++}`
    const outside = rectPath(-farPx, -farPx, 2 * farPx, 2 * farPx) + rectPath(x, y, width, height)
    const path = `<path d="${outside}" clip-rule="evenodd"${this.#transformAttribute()}/>`
    this.#parts.unshift(`<clipPath id="${id}">${path}</clipPath><g clip-path="url(#${id})">`)
    this.#parts.push('</g>')
  }

  fillText(text: string, x: number, y: number): void {
    const baselineShift =
      this.textBaseline === 'middle' ? ' dy="0.35em"' : this.textBaseline === 'top' ? ' dy="0.8em"' : ''
    const style = `style="font:${escaped(this.font)}" ${paintAttributes('fill', this.fillStyle)}`
    this.#draw(
      `<text x="${formatCoordinate(x)}" y="${formatCoordinate(y)}"${baselineShift} ${style}>${escaped(text)}</text>`,
    )
  }

  clip(): void {
    const id = `${this.#name}-${this.#clipCount++}`
    const parentClip = this.#clip === '' ? '' : ` clip-path="url(#${this.#clip})"`
    const path = `<path d="${this.#path}"${this.#transformAttribute()}/>`
    this.#parts.push(`<clipPath id="${id}"${parentClip}>${path}</clipPath>`)
    this.#clip = id
  }

  #strokeAttributes(): string {
    const dash = this.#dash.length === 0 ? '' : ` stroke-dasharray="${this.#dash.join(' ')}"`
    const ends = `stroke-linecap="${this.lineCap}" stroke-linejoin="${this.lineJoin}"`
    return `${paintAttributes('stroke', this.strokeStyle)} stroke-width="${formatCoordinate(this.lineWidth)}" ${ends}${dash}`
  }

  #transformAttribute(): string {
    const [x, y] = this.#scale
    return x === 1 && y === 1 ? '' : ` transform="scale(${formatCoordinate(x)} ${formatCoordinate(y)})"`
  }

  #draw(element: string): void {
    const alpha = this.globalAlpha === 1 ? '' : ` opacity="${formatCoordinate(this.globalAlpha)}"`
    const group = `<g${this.#transformAttribute()}${alpha}>${element}</g>`
    this.#parts.push(this.#clip === '' ? group : `<g clip-path="url(#${this.#clip})">${group}</g>`)
  }
}

export function formatCoordinate(value: number): string {
  return String(Math.round(value * 100) / 100)
}

function rectPath(x: number, y: number, width: number, height: number): string {
  return `M${formatCoordinate(x)} ${formatCoordinate(y)}h${formatCoordinate(width)}v${formatCoordinate(height)}h${formatCoordinate(-width)}Z`
}

export function boxAttributes(x: number, y: number, width: number, height: number): string {
  return `x="${formatCoordinate(x)}" y="${formatCoordinate(y)}" width="${formatCoordinate(width)}" height="${formatCoordinate(height)}"`
}

/** Converts a CSS colour to portable SVG attributes, with the opacity as a separate attribute. */
export function paintAttributes(attribute: 'fill' | 'stroke', colour: string): string {
  const [, red, green, blue, alpha] =
    /^rgba\((\d+), (\d+), (\d+), ([\d.]+)\)$/.exec(normalizeColour(colour)) ?? []
  if (alpha === undefined) return `${attribute}="${normalizeColour(colour)}"`
  return `${attribute}="rgb(${red},${green},${blue})" ${attribute}-opacity="${alpha}"`
}

const normalizedColours = new Map<string, string>()

function normalizeColour(colour: string): string {
  const cached = normalizedColours.get(colour)
  if (cached !== undefined) return cached
  // A canvas normalizes any colour to #rrggbb or rgba(…).
  const context = document.createElement('canvas').getContext('2d')
  if (context !== null) context.fillStyle = colour
  const normalized = typeof context?.fillStyle === 'string' ? context.fillStyle : colour
  normalizedColours.set(colour, normalized)
  return normalized
}
