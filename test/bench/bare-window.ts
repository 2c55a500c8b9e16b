import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { quantile, sortAscending } from './figure.ts'
import { withWindow } from './fresh-window.ts'
import { secondsUntil } from './wait-in-page.ts'

const page = `<!doctype html><body style="margin: 0"><canvas width="1400" height="800"></canvas><script>
const context = document.querySelector('canvas').getContext('2d')
setInterval(() => {
  context.clearRect(0, 0, 1400, 800)
  for (let dot = 0; dot < 8; dot++) {
    const angle = performance.now() / 1000 + dot * Math.PI / 4
    context.beginPath()
    context.arc(700 + 300 * Math.cos(angle), 400 + 300 * Math.sin(angle), 8, 0, 2 * Math.PI)
    context.fill()
  }
}, 1000 / 30)
</script>`

const main = `const { app, BrowserWindow, session } = require('electron')
app.whenReady().then(() => {
  session.defaultSession.setSpellCheckerLanguages([])
  new BrowserWindow({ width: 1440, height: 900, webPreferences: { spellcheck: false } }).loadFile(__dirname + '/bare.html')
})`

/** Writes an Electron app that only moves eight dots on a canvas, 30 times a second. Returns the path of its script. */
export function writeBareWindow(folder: string): string {
  writeFileSync(join(folder, 'bare.html'), page)
  writeFileSync(join(folder, 'bare.cjs'), main)
  return join(folder, 'bare.cjs')
}

/** The median of three starts, since the first reads Electron from the disk and can take twice as long. */
export async function bareStartSeconds(): Promise<number> {
  const starts: number[] = []
  while (starts.length < 3)
    starts.push(
      await withWindow(writeBareWindow, ({ page, startMs }) => secondsUntil(page, 'canvas', startMs)),
    )
  return quantile(sortAscending(starts), 0.5)
}
