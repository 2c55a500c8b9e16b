/** Protocol sources for tests, and helpers that run them in the test's own thread. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkSeed, type Engines } from '../../../src/core/campaign/code-seed.ts'
import { testResult, testSeeds, type CodeTestOptions } from '../../../src/core/campaign/code-test.ts'
import type { ProtocolCode } from '../../../src/core/code/manifest.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { loadSandbox } from '../../../src/drivers/code/load-code.ts'
import { trustedEngine } from '../../../src/drivers/code/trusted-source.ts'
import { readSource } from '../../../src/host/code/read-source.ts'
import { resourcesFolder } from '../../../src/platform/node/shipped.ts'

export function examplePath(name: string): string {
  return join(resourcesFolder, 'protocols', `${name}.ts`)
}

export function loadExample(name: string): Promise<ProtocolCode> {
  return loadProtocolCode(readFileSync(examplePath(name), 'utf8'))
}

/** A correct register on one node. `top` is on line 2, `members` on line 5, and `handler` on line 8, in `onRequest`. */
export function registerSource({ top = '', members = '', handler = '' } = {}): string {
  return `import { defineProtocol } from 'faultline'
${top}
export default defineProtocol({
  name: 'mine', workload: 'register', nodes: [1], faults: [],
  ${members}
  init: () => ({ value: null as number | null }),
  onRequest(ctx, state, request) {
    ${handler}
    if (request.f === 'write') state.value = request.value
    ctx.reply(request, request.f === 'read' ? state.value : null)
  },
})
`
}

/** Reading a source simulates it in the sandbox, and many tests begin with the same one. */
const readCodes = new Map<string, ProtocolCode>()

/** Loads a protocol from its source. On failure, the promise rejects with the message that a user would see. */
export async function loadProtocolCode(source: string): Promise<ProtocolCode> {
  const known = readCodes.get(source)
  if (known !== undefined) return loadSandbox(source).then(() => known)
  const parsed = await readSource('mine.ts', source)
  if (parsed.kind === 'refused') throw new Error(formatText(parsed.sentence, 'en'))
  readCodes.set(source, parsed.code)
  return parsed.code
}

export type EngineName = 'native' | 'sandbox'

export function enginesOf({ source }: ProtocolCode, name: EngineName): Engines {
  const reference = () => loadSandbox(source)
  if (name === 'sandbox') return { reference }
  const native = trustedEngine(source)
  return { reference, fast: () => Promise.resolve(native) }
}

/** Returns the result that `faultline test --json` prints, for one seed by default. */
export async function testProtocol(
  protocol: string | ProtocolCode,
  engine: EngineName = 'native',
  options: CodeTestOptions = {},
) {
  const code = typeof protocol === 'string' ? await loadProtocolCode(protocol) : protocol
  const engines = enginesOf(code, engine)
  const test = await testSeeds(code, { seeds: 1, engine, ...options }, (experiment, audit) =>
    checkSeed(experiment, engines, audit),
  )
  return testResult(test, 'en')
}
