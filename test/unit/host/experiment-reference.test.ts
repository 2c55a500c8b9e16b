import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { selectors } from '../../../src/core/model/fault.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { jsonSchemaOf } from '../../../src/host/experiments/json-schema.ts'

const reference = readFileSync(new URL('../../../docs/experiments.md', import.meta.url), 'utf8')

/** Every property name and enumerated value of a JSON Schema. */
function namesIn(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return []
  return Object.entries(schema as Record<string, object>).flatMap(([keyword, value]) => {
    if (keyword === 'properties') return [...Object.keys(value), ...Object.values(value).flatMap(namesIn)]
    return keyword === 'enum' || keyword === 'const' ? [value].flat().map(String) : namesIn(value)
  })
}

it('the reference names every field, fault, selector, intervention and client policy', () => {
  // The settings of each protocol (allOf) are listed by `faultline protocols`.
  const { allOf: _, ...common } = jsonSchemaOf('experiment')
  // Faultline writes the contents of `code` and `system` itself.
  const properties = { ...(common['properties'] as object), code: {}, system: {} }
  const names = new Set([...namesIn({ ...common, properties }), ...selectors])
  expect(names).toContain('hedgeAfterMs')
  const isNamed = (name: string) =>
    [`\`${name}\``, `"${name}"`, `| ${name} |`].some((form) => reference.includes(form))
  expect([...names].filter((name) => !isNamed(name))).toEqual([])
})

it.each(protocolInfos)(
  'the reference lists the workloads and message types of $id',
  ({ id, workloads, messages }) => {
    const table = reference.slice(reference.indexOf('## Protocols'))
    const [, , listedWorkloads, types] = table
      .split('\n')
      .find((row) => row.startsWith(`| \`${id}\` |`))!
      .split('|')
    expect(listedWorkloads!.match(/[\w-]+/g)).toEqual(workloads)
    const protocolMessageTypes = Object.keys(messages).filter((type) => !type.startsWith('Raft.'))
    expect(
      types!
        .trim()
        .split(', ')
        .filter((type) => !type.startsWith('and '))
        .sort(),
    ).toEqual(protocolMessageTypes.sort())
  },
)
