/** Validates a protocol's settings and injected bug. */
import { unreachable } from '../../base/unreachable.ts'
import { problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import {
  completeConfig,
  type ProtocolInfo,
  type ConfigField,
  type ConfigValue,
} from '../../protocol/contract.ts'
import type { Experiment } from '../experiment.ts'

/**
 * Appended to errors that `unsafe` overrides. Users may want to watch a configuration fail that only the protocol's own
 * rule forbids.
 */
export const unsafeHint = textFor('experiment.unsafeHint')

export function mutantProblem(mutant: string | null, protocol: ProtocolInfo): CatalogueText | null {
  const names = protocol.names.mutant
  if (mutant === null || names.includes(mutant)) return null
  return problemAt(
    'mutant',
    textFor('experiment.unknownMutant', { mutant, protocol: protocol.id, names: names.join(', ') }),
  )
}

export function configProblem(
  { config, nodes, unsafe }: Pick<Experiment, 'config' | 'nodes' | 'unsafe'>,
  protocol: ProtocolInfo,
): CatalogueText | null {
  for (const [name, value] of Object.entries(config)) {
    const field = protocol.configFields.find((candidate) => candidate.name === name)
    if (field === undefined) {
      const names = protocol.configFields.map((candidate) => candidate.name).join(', ')
      return problemAt(`config.${name}`, textFor('validation.unknownKeyExpected', { names }))
    }
    const problem = fieldProblem(field, value)
    if (problem !== null) return problemAt(`config.${name}`, problem)
  }
  const violation = protocol.configProblem(completeConfig(protocol.configFields, config), nodes)
  if (violation === null || unsafe === true) return null
  return problemAt('config', textFor('experiment.violatedRule', { rule: violation, hint: unsafeHint }))
}

function fieldProblem(field: ConfigField, value: ConfigValue): CatalogueText | null {
  const found = JSON.stringify(value)
  switch (field.kind) {
    case 'number': {
      const expected = textFor('validation.expectedRange', { min: field.min, max: field.max })
      if (typeof value !== 'number')
        return textFor('validation.notNumberExpected', { input: found, expected })
      return value < field.min || value > field.max
        ? textFor('validation.outOfRangeExpected', { found, expected })
        : null
    }
    case 'flag':
      return typeof value === 'boolean' ? null : textFor('validation.notBoolean', { input: found })
    case 'choice':
      if (field.isOpen === true)
        return typeof value === 'string' ? null : textFor('system.notText', { input: found })
      return typeof value === 'string' && field.choices.includes(value)
        ? null
        : textFor('validation.unknownChoice', { input: found, options: field.choices.join(', ') })
    default:
      return unreachable(field)
  }
}

/** The protocol's own rule that these settings violate, or null. Assumes that each field is within its bounds. */
export function violatedConfigRule(
  { config, nodes }: Pick<Experiment, 'config' | 'nodes'>,
  protocol: ProtocolInfo,
): CatalogueText | null {
  const { min } = protocol.nodeCount
  if (nodes < min) return textFor('label.tooFewNodes', { nodes, min })
  return protocol.configProblem(completeConfig(protocol.configFields, config), nodes)
}
