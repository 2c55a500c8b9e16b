/** Signing keys for the nodes of a live run. */
import { createHash, createPrivateKey, createPublicKey, sign, verify, type KeyObject } from 'node:crypto'
import { required } from '../../../core/base/assert.ts'
import type { Authenticator } from '../../../core/model/algorithms/authenticator.ts'
import type { NodeId } from '../../../core/model/identity.ts'

/** A node's private key (PKCS 8) and all public keys (SPKI), as PEM. */
export interface NodeKeys {
  readonly own: string
  readonly all: { readonly [node: NodeId]: string }
}

/**
 * An Ed25519 key pair for every node. Any 32 bytes are a valid private key (RFC 8032, section 5.1.5), so the keys are
 * derived from the seed and a replay produces the same signatures.
 */
export function keysOfRun(nodes: readonly NodeId[], seed: number): ReadonlyMap<NodeId, NodeKeys> {
  const own = new Map(nodes.map((node) => [node, privateKey(`${seed}/${node}`)]))
  const all = Object.fromEntries(
    [...own].map(([node, key]) => [
      node,
      createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString(),
    ]),
  )
  return new Map(
    [...own].map(([node, key]) => [
      node,
      { own: key.export({ type: 'pkcs8', format: 'pem' }).toString(), all },
    ]),
  )
}

/** The PKCS 8 prefix of an Ed25519 key (RFC 8410, section 7). */
const keyPrefix = Buffer.from('302e020100300506032b657004220420', 'hex')

function privateKey(secret: string): KeyObject {
  const bytes = createHash('sha256').update(secret).digest()
  return createPrivateKey({ key: Buffer.concat([keyPrefix, bytes]), format: 'der', type: 'pkcs8' })
}

/** The authenticators of the live run with that seed. */
export function signaturesOfRun(nodes: readonly NodeId[], seed: number): (node: NodeId) => Authenticator {
  const keys = keysOfRun(nodes, seed)
  return (node) => keyAuthenticator(required(keys.get(node), `${node} has keys.`))
}

/** Real signatures. Keys are parsed when they are first used: most protocols sign nothing. */
export function keyAuthenticator(keys: NodeKeys): Authenticator {
  let own: KeyObject | null = null
  const publicKeys = new Map<NodeId, KeyObject>()
  const keyOf = (node: NodeId): KeyObject | null => {
    const pem = keys.all[node]
    if (pem === undefined) return null
    return publicKeys.getOrInsertComputed(node, () => createPublicKey(pem))
  }
  return {
    sign(text) {
      own ??= createPrivateKey(keys.own)
      return sign(null, Buffer.from(text), own).toString('base64')
    },
    verify(node, text, signature) {
      const key = keyOf(node)
      return key !== null && verify(null, Buffer.from(text), key, Buffer.from(signature, 'base64'))
    },
  }
}
