import type { Plugin } from 'vite'
import { required } from '../src/core/base/assert.ts'

/**
 * Gives bundled CommonJS libraries `__dirname` and `__filename`; the bundler itself provides `require`. This replaces the
 * shim of electron-vite, which declares all three in any chunk whose text mentions one, even if the chunk has its own.
 */
export function commonJsPlugin(): Plugin {
  return {
    name: 'commonjs-globals',
    config: () => ({ define: { __dirname: 'import.meta.dirname', __filename: 'import.meta.filename' } }),
    configResolved({ plugins }) {
      const shim = plugins.find(({ name }) => name === 'vite:esm-shim')
      required(shim, 'electron-vite no longer has the plugin vite:esm-shim.').renderChunk = () => null
    },
  }
}
