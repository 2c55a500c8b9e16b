/** Module hooks that let an adapter use all of TypeScript, and import `faultline` without installing it. */
import { existsSync, readFileSync } from 'node:fs'
import type { LoadHookSync, ResolveHookSync } from 'node:module'
import { fileURLToPath } from 'node:url'
import { transform } from 'sucrase'

const packageUrl = 'data:text/javascript,export const defineSystem = (system) => system'

export const resolve: ResolveHookSync = (specifier, context, next) => {
  if (specifier === 'faultline') return { url: packageUrl, shortCircuit: true }
  const { parentURL = '' } = context
  if (!specifier.startsWith('.') || !isOwnFile(parentURL)) return next(specifier, context)
  // TypeScript projects write `./client` or `./client.js` for client.ts.
  const candidates = [specifier, `${specifier.replace(/\.js$/, '')}.ts`]
  return next(candidates.find((name) => existsSync(new URL(name, parentURL))) ?? specifier, context)
}

export const load: LoadHookSync = (url, context, next) => {
  if (!isOwnFile(url) || !/\.(m?ts|js)$/.test(url)) return next(url, context)
  const filePath = fileURLToPath(url)
  const text = readFileSync(filePath, 'utf8')
  if (url.endsWith('.js') && !/^(import|export)\s/m.test(text)) return next(url, context)
  const { code } = transform(text, { transforms: ['typescript'], disableESTransforms: true, filePath })
  return { format: 'module', source: code, shortCircuit: true }
}

function isOwnFile(url: string): boolean {
  return url.startsWith('file:') && !url.includes('/node_modules/')
}
