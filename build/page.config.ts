import { globSync, readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { defaultClientConditions, defineConfig, type Plugin } from 'vite'
import { pagePolicy } from '../src/contract/page-policy.ts'
import { sourceHash } from '../src/platform/node/source-hash.ts'
import { sourceVersion } from '../src/platform/node/source-version.ts'
import { katexFontsPlugin } from './katex-fonts-plugin.ts'
import { licensesPlugin } from './licenses-plugin.ts'
import { localesPlugin } from './locales-plugin.ts'
import { typeScriptPlugin } from './typescript-plugin.ts'

const root = resolve(import.meta.dirname, '..')
const { version } = JSON.parse(readFileSync(resolve(root, 'package.json'), 'utf8')) as {
  readonly version: string
}
/** The URL from which users can download the desktop app, set by the publisher of the web edition. */
const downloadUrl = process.env.FAULTLINE_APP || null

/** Every build has its own folder, so that a page never loads files of another build. */
const buildFolder = `${version}-${Date.now().toString(36)}`

/** Excludes the workers of live nodes, which the web edition does not have. */
const workerEntries = globSync('src/{drivers/simulated,host/**,tools/*/host,web}/*.worker.ts', { cwd: root })

const policyPlugin: Plugin = {
  name: 'policy',
  // Browsers ignore `frame-ancestors` in a meta tag.
  transformIndexHtml: (html) => html.replace('%POLICY%', pagePolicy().replace(/ frame-ancestors[^;]*;/, '')),
}

const offlineFilesPlugin: Plugin = {
  name: 'files-for-offline',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const offline = bundle['offline.js']
      if (offline?.type !== 'chunk') return
      const files = Object.keys(bundle).filter(
        (name) => !['offline.js', 'index.html', 'licenses.md'].includes(name),
      )
      offline.code = offline.code.replace('__FILES__', JSON.stringify(['./', 'favicon.svg', ...files]))
    },
  },
}

/** Builds the web edition as a folder of static files. */
export default defineConfig({
  root: resolve(root, 'src/web'),
  base: './',
  publicDir: resolve(root, 'src/renderer/public'),
  plugins: [
    vue(),
    katexFontsPlugin,
    localesPlugin(root),
    typeScriptPlugin(root, { isMinified: true }),
    policyPlugin,
    licensesPlugin(root),
    offlineFilesPlugin,
  ],
  resolve: { conditions: ['page', ...defaultClientConditions] },
  define: {
    __VERSION__: JSON.stringify(sourceVersion(root)),
    __APP__: JSON.stringify(downloadUrl),
    __BUILD__: JSON.stringify(buildFolder),
    __BUILD_ID__: JSON.stringify(sourceHash(resolve(root, 'src/core'))),
  },
  build: {
    outDir: resolve(root, 'out/page'),
    emptyOutDir: true,
    assetsDir: buildFolder,
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      // Preloading needs a document, which workers do not have.
      resolveDependencies: (_, files, { hostId }) => (/\/(index|main)\b/.test(hostId) ? files : []),
    },
    chunkSizeWarningLimit: 3000,
    rolldownOptions: {
      input: {
        index: resolve(root, 'src/web/index.html'),
        offline: resolve(root, 'src/platform/web/offline.ts'),
        thread: resolve(root, 'src/platform/web/thread.ts'),
        ...Object.fromEntries(workerEntries.map((path) => [basename(path, '.ts'), resolve(root, path)])),
      },
      output: {
        // Workers must be next to the script that starts them, and the service worker next to index.html.
        entryFileNames: ({ name }) => (name === 'offline' ? '[name].js' : `${buildFolder}/[name].js`),
        chunkFileNames: `${buildFolder}/[name]-[hash].js`,
      },
    },
  },
})
