/** Colours cached by theme and token. Nothing else changes a colour, and canvases look them up on every frame. */
const cache = new Map<string, string>()

/** Returns the current value of a colour token; canvases cannot read CSS custom properties themselves. */
export function colourOf(token: string): string {
  const root = document.documentElement
  const key = `${root.dataset['theme']} ${token}`
  const colour = cache.get(key) ?? getComputedStyle(root).getPropertyValue(`--${token}`).trim()
  // The value is empty until the style sheets have loaded, and must not be cached.
  if (colour !== '') cache.set(key, colour)
  return colour || '#888888'
}
