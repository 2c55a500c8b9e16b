/**
 * Replaces the Electron program. Start it as `node main.ts APP [ARGUMENTS]` with an IPC channel. Like Electron, it
 * loads the `main` of the app's package.json and finishes its static imports before `ready`. Imports of `electron`
 * resolve to the stand-in. A folder named app.asar is a packaged app, whose resources are in the parent folder.
 */
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { basename, dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as electron from './electron.ts'
import { imitateSystem, joinAppCode, startChromium } from './system.ts'

imitateSystem(process.env.STAND_IN_SYSTEM, process.argv.slice(3))
process.execPath = process.env.STAND_IN_EXECUTABLE ?? process.execPath

const appPath = resolve(process.argv[2]!)
const isPackaged = basename(appPath) === 'app.asar'
const resourcesPath = isPackaged ? dirname(appPath) : join(appPath, 'node_modules/electron/dist/resources')
Object.assign(process, { resourcesPath, type: 'browser' })
Object.defineProperty(process.versions, 'electron', { value: '0.0.0-stand-in', enumerable: true })
// Electron passes the app only its own arguments, and a packaged app does not get the app path either.
process.argv.splice(1, isPackaged ? 2 : 1)

const standIn = new URL('electron.ts', import.meta.url).href
registerHooks({
  resolve: (specifier, context, next) =>
    specifier === 'electron' ? { url: standIn, shortCircuit: true } : next(specifier, context),
})

const { app } = (await import(standIn)) as typeof electron
const { main } = JSON.parse(readFileSync(join(appPath, 'package.json'), 'utf8')) as { main: string }
app.setAppPath(appPath, isPackaged)
await joinAppCode(() => import(pathToFileURL(join(appPath, main)).href))
startChromium(process.env.STAND_IN_SYSTEM)
app.becomeReady()
