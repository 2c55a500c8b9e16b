import { electronBinary } from './electron-binary.mjs'
import { announce } from './announcement.mjs'
import { ensureDerivedFiles } from './app-build.mjs'
import { nodeProgram } from './node-program.mjs'
import { isSandboxUnavailable } from './sandbox.mjs'
import { runTool } from './tool.mjs'

/**
 * The development server with hot reload. Without an Electron runtime, electron-vite is given our Node in its
 * place and starts the browser-mode server instead of the window.
 */
export async function dev(args) {
  if (!(await ensureDerivedFiles())) return 1
  const electron = await electronBinary()
  if (electron.path !== undefined) {
    const sandbox = isSandboxUnavailable() ? ['--noSandbox'] : []
    // By itself, electron-vite looks only in node_modules.
    const env = { ELECTRON_EXEC_PATH: electron.path }
    return (await runTool('electron-vite', ['dev', '-w', ...sandbox, ...args], { env })).code
  }
  announce(`${electron.reason}. The server takes its place.`, `${electron.reason}。改为启动服务器。`)
  const entry = ['--entry', 'out/main/server.js']
  const env = { ELECTRON_EXEC_PATH: nodeProgram() }
  return (await runTool('electron-vite', ['dev', '-w', ...entry, ...args], { env })).code
}
