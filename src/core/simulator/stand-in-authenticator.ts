import { hashOf } from '../base/hash.ts'
import type { Authenticator } from '../model/algorithms/authenticator.ts'
import type { NodeId } from '../model/identity.ts'

/**
 * Simulated signatures: a hash of the signer's secret and the text. This is not cryptography, but suffices because
 * a simulated Byzantine node only modifies messages and never guesses secrets.
 */
export function standInAuthenticator(self: NodeId, seed: number): Authenticator {
  const sign = (node: NodeId, text: string): string => hashOf(`${seed}/${node}/${text}`)
  return {
    sign: (text) => sign(self, text),
    verify: (node, text, signature) => signature === sign(node, text),
  }
}
