/** Loads a protocol inside a worker thread. */
import { assert } from '../../../core/base/assert.ts'
import { watched } from '../../../core/protocol/_parts/watched.ts'
import { withDetector } from '../../../core/protocol/_parts/with-detector.ts'
import type { Protocol } from '../../../core/protocol/contract.ts'
import type { ProtocolReference } from './thread-message.ts'

export async function threadProtocol(reference: ProtocolReference): Promise<Protocol> {
  const base = await loadBaseProtocol(reference)
  const protocol = reference.detector === null ? base : withDetector(base, reference.detector)
  return reference.isWatched === true ? watched(protocol) : protocol
}

async function loadBaseProtocol({ id, module, custom }: ProtocolReference): Promise<Protocol> {
  if (custom !== undefined) {
    await (await import('../../code/load-code.ts')).loadCode(custom)
    return (await import('../../../core/protocol/_user-code/code-machine.ts')).codeProtocol(
      custom.code,
      custom.seed,
    )
  }
  if (module !== null) return ((await import(module)) as { protocol: Protocol }).protocol
  // Bypass the registry, or every incarnation of every node would load all protocols.
  const machine = (await import(`../../../core/protocol/${id}/machine.ts`)) as Record<string, Protocol>
  const found = Object.values(machine).find((protocol) => protocol.id === id)
  assert(found !== undefined, `There is no protocol ${id}.`)
  return found
}
