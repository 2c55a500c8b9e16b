/** Patches Cytoscape to render only after a change. */
import cytoscape from 'cytoscape'

/** Members of Cytoscape's canvas renderer (3.34) that its types omit. */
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
 * By default Cytoscape requests 60 animation frames a second forever, which costs 5 % of a core on an idle workbench.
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
