/**
 * The entry of the npm package. Its interface is declared in resources/protocols/faultline.d.ts. Everything runs in the
 * calling thread without SQLite, and is loaded on first use, so that importing a protocol file stays cheap.
 */
import type * as Api from 'faultline'

export const defineProtocol: typeof Api.defineProtocol = (protocol) => protocol

export const defineSystem: typeof Api.defineSystem = (system) => system

export const testProtocol: typeof Api.testProtocol = async (protocol, options = {}) =>
  (await load(import('./protocol-test.ts'))).testDefinition(protocol, options)

export const assertProtocol: typeof Api.assertProtocol = async (protocol, options = {}) =>
  (await load(import('./protocol-test.ts'))).assertDefinition(protocol, options)

export const checkHistory: typeof Api.checkHistory = async (history, options = {}) =>
  (await load(import('../tools/histories/library/history-result.ts'))).historyResult(history, options)

export const runExperiment: typeof Api.runExperiment = async (experiment) =>
  (await load(import('./experiment-result.ts'))).experimentResult(experiment)

/** The module of a function, once the catalogue for its messages is provided. */
async function load<T>(module: Promise<T>): Promise<T> {
  const [loaded, { provideLocales }] = await Promise.all([module, import('../platform/node/locales.ts')])
  provideLocales()
  return loaded
}
