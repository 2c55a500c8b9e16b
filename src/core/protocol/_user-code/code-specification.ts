/** The sequential specification of a user's own operations, evaluated in the protocol's engine. */
import { CodeError, findEngine } from '../../code/engine.ts'
import type { ProtocolCode } from '../../code/manifest.ts'
import { formatLocation } from '../../code/notes.ts'
import { SpecificationError, type Specification, type Transition } from '../../model/clients/specification.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'

/** The search tries the same operation on the same state many times, and a call into the sandbox is expensive. */
const transitionsKeptMax = 50_000

export function codeSpecification(code: ProtocolCode): Specification {
  const transitions = new Map<string, Transition>()
  return {
    apply(state, { name, args }, client) {
      const key = `${name} ${JSON.stringify(args)} ${state}`
      const known = transitions.get(key) ?? transitions.get(`${client}: ${key}`)
      if (known !== undefined) return known
      const engine = findEngine(code)
      if (engine === null) throw new SpecificationError(textFor('code.specification.unchecked'))
      try {
        const transition = engine.call('specify', state, { client, f: name, ...args })
        if (transitions.size === transitionsKeptMax) transitions.clear()
        transitions.set(transition.readsClient ? `${client}: ${key}` : key, transition)
        return transition
      } catch (error) {
        if (!(error instanceof CodeError)) throw error
        const { failure } = error
        throw new SpecificationError(
          textFor('code.specification.failed', {
            place: literal(formatLocation(failure, code)),
            message: literal(failure.message),
          }),
        )
      }
    },
  }
}
