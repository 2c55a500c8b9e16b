import type { GridAxis } from '../../contract/campaign.ts'
import type { Card, ConfigField } from '../../core/protocol/contract.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { cards } from '../../core/protocol/cards.ts'

/** What most people vary first, then the protocol's own settings; each with values to begin with. */
export function offeredSettings({ nodes, workload, protocol }: Experiment, card: Card): readonly GridAxis[] {
  const { min, max } = card.nodeCount
  const others = cards.filter(
    ({ id, workloads, nodeCount }) =>
      id !== protocol &&
      workloads.includes(workload.kind) &&
      nodes >= nodeCount.min &&
      nodes <= nodeCount.max,
  )
  return [
    { path: 'loss', values: [0, 5, 20] },
    { path: 'delay', values: [0, 20, 100] },
    { path: 'nodes', values: [3, 5, 7].filter((count) => count >= min && count <= max) },
    { path: 'workload.clients', values: [2, 8, 32] },
    { path: 'protocol', values: [protocol, ...others.map(({ id }) => id)] },
    ...card.configFields.map((field) => ({
      path: `config.${field.name}`,
      values: valuesOf(field),
    })),
  ].filter(({ values }) => values.length > 1)
}

function valuesOf(field: ConfigField): readonly (string | number | boolean)[] {
  if (field.kind === 'flag') return [false, true]
  if (field.kind === 'choice') return field.choices
  const around = [field.default / 2, field.default, field.default * 2]
  return [...new Set(around.map((value) => Math.min(field.max, Math.max(field.min, Math.round(value)))))]
}
