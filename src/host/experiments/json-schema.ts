/** JSON Schemas (draft 7) of experiment and lab files, generated from their validators and the protocol metadata. */
import { toJsonSchema, type ConversionConfig, type JsonSchema } from '@valibot/to-json-schema'
import type * as v from 'valibot'
import { experimentGuard } from '../../contract/guard/experiment-guard.ts'
import { labExperimentGuard, labGuard } from '../../contract/guard/lab-guard.ts'
import { protocolInfos } from '../../core/protocol/protocol-infos.ts'
import type { ProtocolInfo, ConfigField } from '../../core/protocol/contract.ts'
import { systemProtocol } from '../../core/protocol/_external/system-manifest.ts'
import { externalInfos } from '../../core/protocol/_external/external-infos.ts'
import { explainRoles, settingExplanation } from '../../core/protocol/_parts/explanations.ts'
import { rolesIn } from '../../core/protocol/_parts/roles.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatKey, formatText } from '../../core/text/format.ts'
import { experimentFields, labFields, withDescriptions } from './field-descriptions.ts'

export const schemaKinds = ['experiment', 'lab'] as const
export type SchemaKind = (typeof schemaKinds)[number]

const draft = 'http://json-schema.org/draft-07/schema#'

/**
 * The schema accepts every valid file. Rules that relate several fields (a target that exists, a fault that ends after
 * it begins) are left to the validators.
 */
export function jsonSchemaOf(kind: SchemaKind): JsonSchema {
  if (kind === 'experiment') return { $schema: draft, title: 'Faultline experiment', ...experimentSchema() }
  const lab = withDescriptions(convertGuard(labGuard), 'lab', labFields)
  return {
    $schema: draft,
    title: 'Faultline lab',
    ...lab,
    definitions: { experiment: labExperimentSchema() },
  }
}

function experimentSchema(): JsonSchema {
  const shape = withDescriptions(convertGuard(experimentGuard), 'experiment', experimentFields)
  const systems = [...protocolInfos, ...externalInfos]
  return {
    ...shape,
    properties: {
      ...shape.properties,
      faults: { description: selectorsDescription(), ...(shape.properties!['faults'] as JsonSchema) },
      protocol: {
        anyOf: [
          { enum: [...systems.map(({ id }) => id), systemProtocol] },
          { type: 'string', pattern: '^custom-' },
        ],
      },
    },
    allOf: systems.map(protocolConstraints),
  }
}

/** In a lab, an experiment may name a preset and give only what differs from it, at any depth. */
function labExperimentSchema(): JsonSchema {
  const schema = withOptionalFields(experimentSchema())
  return { ...schema, properties: { preset: { type: 'string' }, ...schema.properties } }
}

/** Makes all fields optional, except in list items: a list replaces the preset's list entirely. */
function withOptionalFields({ required: _, ...schema }: JsonSchema): JsonSchema {
  const optional = (part: JsonSchema | boolean): JsonSchema | boolean =>
    typeof part === 'boolean' ? part : withOptionalFields(part)
  const { properties, anyOf } = schema
  return {
    ...schema,
    ...(properties && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, part]) => [name, optional(part)]),
      ),
    }),
    ...(anyOf && { anyOf: anyOf.map(optional) }),
  }
}

function protocolConstraints(info: ProtocolInfo): JsonSchema {
  const settings = Object.fromEntries(
    info.configFields.map((field) => [
      field.name,
      { ...settingDescription(info, field), ...settingSchema(field) },
    ]),
  )
  const properties: JsonSchema['properties'] = {
    // The minimum does not apply to an unsafe experiment.
    nodes: {
      ...rolesDescription(info),
      type: 'integer',
      minimum: 1,
      maximum: info.nodeCount.max,
      default: info.nodeCount.default,
    },
    config: { type: 'object', properties: settings, additionalProperties: false },
    mutant: { enum: [null, ...info.names.mutant] },
    workload: { type: 'object', properties: { kind: { enum: [...info.workloads] } } },
  }
  return {
    if: { properties: { protocol: { const: info.id } }, required: ['protocol'] },
    then: { properties },
  }
}

function selectorsDescription(): string {
  const lines = ['leader', 'follower', 'backup'].map(
    (name) => `${name}: ${formatKey(`role.selector.${name}`, 'en')}`,
  )
  return [formatKey('role.selectors', 'en'), ...lines].join('\n')
}

function rolesDescription(info: ProtocolInfo): JsonSchema {
  const nodes = info.nodeCount.default
  const lines = explainRoles(rolesIn(info, { nodes, config: {} })).map(({ key, placement, explanation }) =>
    textFor('role.line', { role: key, placement, explanation }),
  )
  if (lines.length === 0) return {}
  const texts = [textFor('role.defaults', { nodes }), ...lines]
  return { description: texts.map((text) => formatText(text, 'en')).join('\n') }
}

function settingDescription(info: ProtocolInfo, { name }: ConfigField): JsonSchema {
  const explanation = settingExplanation(info, name)
  return explanation === null ? {} : { description: formatText(explanation, 'en') }
}

function settingSchema(field: ConfigField): JsonSchema {
  if (field.kind === 'flag') return { type: 'boolean', default: field.default }
  if (field.kind === 'choice') return { enum: [...field.choices], default: field.default }
  return { type: 'number', minimum: field.min, maximum: field.max, default: field.default }
}

function convertGuard(guard: v.GenericSchema): JsonSchema {
  const { $schema: _, definitions: __, $defs: ___, ...schema } = toJsonSchema(guard, conversion)
  return schema
}

const conversion: ConversionConfig = {
  typeMode: 'input',
  ignoreActions: ['check'],
  overrideAction: ({ valibotAction, jsonSchema }) => {
    if (valibotAction.type !== 'metadata') return undefined
    const { metadata } = valibotAction as v.MetadataAction<unknown, { readonly jsonSchema: JsonSchema }>
    const { jsonSchema: _, ...rest } = jsonSchema as JsonSchema & { readonly jsonSchema?: unknown }
    return { ...rest, ...metadata.jsonSchema }
  },
  overrideSchema: ({ valibotSchema }) => {
    if (valibotSchema === labExperimentGuard) return { $ref: '#/definitions/experiment' }
    if (valibotSchema.type === 'custom') return {}
    if (valibotSchema.type !== 'lazy') return undefined
    const { options } = valibotSchema as typeof valibotSchema & { readonly options: v.GenericSchema[] }
    return { anyOf: options.map(convertGuard) }
  },
}
