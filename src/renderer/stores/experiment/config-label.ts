import { systemProtocol } from '../../../core/protocol/_external/system-manifest.ts'

/**
 * Returns the protocol's label for a setting or a choice, or else derives one from its name: `electionTimeoutMs` →
 * `election timeout`.
 */
export function configLabel(translate: (key: string) => string, protocol: string, name: string): string {
  // An adapter's settings keep the names that its author gave them.
  if (protocol === systemProtocol) return name
  const key = `${protocol}.config.${name}`
  const found = translate(key)
  if (found !== key) return found
  return name.replace(/(Ms|Us)$/, '').replace(/([A-Z])/g, (letter) => ` ${letter.toLowerCase()}`)
}
