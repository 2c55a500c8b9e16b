import { expect, test } from 'vitest'
import { SvgContext } from '../../../src/renderer/kit/drawing/svg-context.ts'

const renderSvg = (draw: (context: SvgContext) => void): string => {
  const context = new SvgContext('x')
  draw(context)
  return context.content
}

test('Canvas drawing calls become SVG elements with the same transforms', () => {
  const svg = renderSvg((context) => {
    context.save()
    context.scale(2, 2)
    context.scale(1, 3)
    context.strokeStyle = '#ff0000'
    context.setLineDash([3, 4])
    context.beginPath()
    context.moveTo(0, 0)
    context.lineTo(5, 5)
    context.stroke()
    context.restore()
    context.fillRect(0, 0, 3, 3)
  })
  expect(svg).toContain('<g transform="scale(2 6)"><path d="M0 0L5 5" fill="none" stroke="#ff0000"')
  expect(svg).toContain('stroke-dasharray="3 4"')
  expect(svg).toContain('<g><rect x="0" y="0" width="3" height="3" fill="#000"/></g>')
})

test('A clip applies until restore, and text is escaped', () => {
  const svg = renderSvg((context) => {
    context.save()
    context.rect(0, 0, 9, 9)
    context.clip()
    context.fillText('<script>', 1, 2)
    context.restore()
    context.fillText('free', 1, 2)
  })
  expect(svg).toContain('<clipPath id="x-0"><path d="M0 0h9v9h-9Z"/></clipPath><g clip-path="url(#x-0)">')
  expect(svg).toContain('&lt;script&gt;')
  expect(svg.match(/clip-path=/g)).toHaveLength(1)
})

test('A cleared rectangle hides what was drawn before it, and not what is drawn after it', () => {
  const svg = renderSvg((context) => {
    context.fillText('before', 1, 2)
    context.clearRect(1, 2, 3, 4)
    context.fillText('after', 1, 2)
  })
  expect(svg).toContain('M1 2h3v4h-3Z" clip-rule="evenodd"/></clipPath><g clip-path="url(#x-0)">')
  expect(svg).toMatch(/before<\/text><\/g><\/g><g><text[^>]*>after<\/text><\/g>$/)
})

test('A full circle is drawn as two arcs', () => {
  const svg = renderSvg((context) => {
    context.beginPath()
    context.arc(0, 0, 5, 0, 2 * Math.PI)
    context.fill()
  })
  expect(svg).toContain('d="M5 0A5 5 0 0 1 -5 0A5 5 0 0 1 5 0"')
})
