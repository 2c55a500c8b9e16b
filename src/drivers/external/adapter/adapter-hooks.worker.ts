/**
 * Module hooks that let an adapter be TypeScript on any Node.js, and import `faultline` without installing it. They
 * work as both synchronous and asynchronous hooks.
 */
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { transform } from 'sucrase'

interface Source {
  readonly format: 'module'
  readonly source: string
  readonly shortCircuit: true
}

const packageUrl = 'data:text/javascript,export const defineSystem = (system) => system'

export function resolve<C extends { readonly parentURL?: string | undefined }, R>(
  specifier: string,
  context: C,
  next: (specifier: string, context: C) => R,
): R | { readonly url: string; readonly shortCircuit: true } {
  if (specifier === 'faultline') return { url: packageUrl, shortCircuit: true }
  const { parentURL = '' } = context
  if (!specifier.startsWith('.') || !isOwnFile(parentURL)) return next(specifier, context)
  // TypeScript projects write `./client` or `./client.js` for client.ts.
  const candidates = [specifier, `${specifier.replace(/\.js$/, '')}.ts`]
  return next(candidates.find((name) => existsSync(new URL(name, parentURL))) ?? specifier, context)
}

export function load<C, R>(url: string, context: C, next: (url: string, context: C) => R): R | Source {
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
