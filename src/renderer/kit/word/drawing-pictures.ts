/** Turns a report's drawings into bitmaps, as they look on paper. */
import { pageWidth } from '../../../core/report/style.ts'
import { svgToPng } from '../drawing/element-image.ts'

/** The size is in CSS pixels. */
export interface DrawingPicture {
  readonly png: Uint8Array
  readonly width: number
  readonly height: number
  readonly description: string
}

/** About 300 dots per inch. */
const density = 3
/** Room for the strokes and labels at a drawing's edge. */
const padding = 2

/** Returns the picture of each drawing, by its markup. `reportHtml` has their style sheets. */
export async function drawingPictures(
  drawings: readonly string[],
  reportHtml: string,
): Promise<Map<string, DrawingPicture>> {
  // In a frame, the app's own styles do not apply.
  const frame = document.createElement('iframe')
  frame.setAttribute('sandbox', 'allow-same-origin')
  frame.style.cssText = `position: fixed; top: 0; visibility: hidden; width: ${2 * pageWidth}px`
  frame.srcdoc = reportHtml
  try {
    await new Promise((resolve) => {
      frame.addEventListener('load', resolve)
      document.body.append(frame)
    })
    const page = frame.contentDocument!
    const style = page.createElement('style')
    // The rules with a condition are those for dark and narrow screens, and for page breaks.
    style.textContent = [...page.styleSheets]
      .flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText))
      .filter((rule) => !/^@(media|page)/.test(rule))
      .join('\n')
    const { body } = page
    body.lang = page.documentElement.lang
    body.style.cssText = `width: ${pageWidth + 2 * padding}px; padding: ${padding}px`
    const pictures = new Map<string, DrawingPicture>()
    for (const html of new Set(drawings)) {
      // XML has no place for these characters.
      body.innerHTML = html.replace(/[\p{Cs}\uFFFE\uFFFF]/gu, '\uFFFD')
      for (const part of body.querySelectorAll<HTMLElement>(':scope > *')) part.style.marginBlock = '0'
      body.append(style)
      await Promise.allSettled([...page.images].map((image) => image.decode()))
      pictures.set(html, await pictureOf(body))
    }
    return pictures
  } finally {
    frame.remove()
  }
}

async function pictureOf(body: HTMLElement): Promise<DrawingPicture> {
  const { offsetWidth: width, offsetHeight: height } = body
  const size = `width="${width}" height="${height}"`
  const content = new XMLSerializer().serializeToString(body)
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size} style="width: ${width}px; height: ${height}px"><foreignObject ${size}>${content}</foreignObject></svg>`
  const description = [...body.querySelectorAll('[aria-label], img')]
    .map((part) => part.getAttribute('aria-label') ?? part.getAttribute('alt'))
    .join(' ')
  return {
    png: Uint8Array.fromBase64(await svgToPng(svg, density * width, density * height)),
    width,
    height,
    description,
  }
}
