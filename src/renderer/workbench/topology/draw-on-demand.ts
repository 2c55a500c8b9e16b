import cytoscape from 'cytoscape'

/** What Cytoscape's canvas renderer (3.34) has and its types do not name. */
interface CanvasRenderer {
  requestedFrame: boolean
  renderLoopStarted: boolean
  readonly destroyed: boolean
  readonly renderOptions: unknown
  readonly beforeRenderCallbacks: readonly { readonly fn: (willDraw: boolean, nowMs: number) => void }[]
  render(options: unknown): void
  redraw: (this: CanvasRenderer, options?: unknown) => void
  startRenderLoop(): void
}

type Extension = (type: 'renderer', name: 'canvas') => { readonly prototype: CanvasRenderer }

/**
 * Makes Cytoscape draw when something has changed. By itself it asks for a picture sixty times a second for ever, which
 * takes a twentieth of a processor from a bench that nobody touches.
 */
export function drawOnDemand(): void {
  const { prototype } = (cytoscape as unknown as Extension)('renderer', 'canvas')
  const waiting = new WeakSet<CanvasRenderer>()
  const { redraw } = prototype
  prototype.startRenderLoop = function () {
    this.renderLoopStarted = true
  }
  prototype.redraw = function (options) {
    redraw.call(this, options)
    if (waiting.has(this)) return
    waiting.add(this)
    requestAnimationFrame((nowMs) => {
      waiting.delete(this)
      if (this.destroyed) return
      this.requestedFrame = false
      for (const { fn } of this.beforeRenderCallbacks) fn(true, nowMs)
      this.render(this.renderOptions)
    })
  }
}
