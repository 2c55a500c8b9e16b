import { globSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'electron-vite'
import { commonJsPlugin } from './build/commonjs-plugin.ts'
import { katexFontsPlugin } from './build/katex-fonts-plugin.ts'
import { licensesPlugin } from './build/licenses-plugin.ts'
import { loadCheckPlugin } from './build/load-check-plugin.ts'
import { localesPlugin } from './build/locales-plugin.ts'
import { picturesPlugin } from './build/pictures-plugin.ts'
import { quickJsPlugin } from './build/quickjs-plugin.ts'
import { releasePlugin } from './build/release-plugin.ts'
import { threadChunks } from './build/thread-chunks.ts'
import { typeScriptPlugin } from './build/typescript-plugin.ts'
import { sourceHash } from './src/platform/node/source-hash.ts'
import { sourceVersion } from './src/platform/node/source-version.ts'
import { configuredWebUrl } from './src/platform/node/web-url.ts'

/**
 * Every worker entry `<name>.worker.ts` under src/, but for those that run in a browser, becomes `out/main/<name>.worker.js`. Shared chunks are written beside them and
 * not into a folder below, so that `new URL('./node.worker.js', import.meta.url)` means the same file from
 * whichever chunk the bundler puts it in.
 */
function workerEntries(): Record<string, string> {
  return Object.fromEntries(
    globSync('src/!(web|renderer)/**/*.worker.ts').map((path) => [basename(path, '.ts'), resolve(path)]),
  )
}

/** On a slow machine the bundler would print a profile of its plugins to the user. */
const checks = { bundlerTimings: false }

const mainEntries = {
  index: resolve('src/main/index.ts'),
  cli: resolve('src/cli/index.ts'),
  // The commands and the host without a shell around them, so that tests can call the shipped code directly.
  'command-line': resolve('src/cli/command-line.ts'),
  host: resolve('src/host/host.ts'),
  server: resolve('src/server/index.ts'),
  library: resolve('src/library/index.ts'),
  ...workerEntries(),
}
/** A live node loads only its own protocol. */
const machines = globSync('src/core/protocol/*/machine.ts').map((path) => resolve(path))

export default defineConfig(({ command }) => ({
  main: {
    plugins: [
      commonJsPlugin(),
      releasePlugin(resolve()),
      quickJsPlugin(),
      licensesPlugin(resolve()),
      loadCheckPlugin('node'),
    ],
    // The development server reads this file once, so there the app hashes the changing sources itself.
    define:
      command === 'build'
        ? {
            __BUILD_ID__: JSON.stringify(sourceHash(resolve('src/core'))),
            __VERSION__: JSON.stringify(sourceVersion(resolve())),
            __WEB_URL__: JSON.stringify(configuredWebUrl()),
          }
        : {},
    build: {
      // Only SQLite, the one entry of `dependencies`, stays outside the bundle.
      rolldownOptions: {
        checks,
        input: mainEntries,
        preserveEntrySignatures: 'allow-extension',
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: '[name]-[hash].js',
          ...(command === 'build' && {
            codeSplitting: threadChunks([...Object.values(mainEntries), ...machines]),
          }),
          // Every thread keeps its own copy of a source, which one character beyond Latin-1 makes twice as large.
          charset: 'ascii',
          comments: { jsdoc: false, annotation: false },
        },
      },
    },
  },
  preload: {
    plugins: [loadCheckPlugin('page')],
    build: {
      // A sandboxed preload script can require nothing but Electron, so everything else is bundled into it.
      externalizeDeps: false,
      rolldownOptions: {
        checks,
        input: { index: resolve('src/preload/index.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: 'src/renderer',
    plugins: [
      vue(),
      katexFontsPlugin,
      picturesPlugin,
      localesPlugin(resolve()),
      typeScriptPlugin(resolve()),
      licensesPlugin(resolve()),
      loadCheckPlugin('page'),
    ],
    // The pages come from the disk beside them: one chunk of two megabytes costs nothing worth a warning.
    build: {
      minify: true,
      chunkSizeWarningLimit: 3000,
      rolldownOptions: {
        checks,
        input: resolve('src/renderer/index.html'),
        // The main process serves each file, while it has the host to start.
        output: {
          codeSplitting: {
            groups: [
              { name: 'first-screen', tags: ['$initial'] },
              // With all that it imports, which most other screens share. It is preloaded anyway.
              { name: 'workbench', test: /WorkbenchView\.vue/ },
            ],
          },
        },
      },
    },
  },
}))
