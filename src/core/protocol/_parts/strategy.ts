/** A protocol's strategy settings, with the texts that explain the choice. */
import { required } from '../../base/assert.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ConfigField, ConfigValue, ProtocolInfo } from '../contract.ts'

export interface Strategy {
  /** The setting is `config.<name>` in an experiment. */
  readonly name: string
  readonly title: CatalogueText
  readonly options: readonly StrategyOption[]
  /** Its control is locked during a run, and live nodes refuse a change. */
  readonly isFixed?: true
}

export interface StrategyOption {
  readonly value: ConfigValue
  readonly title: CatalogueText
  /** One line on what the value means; null for a number that the protocol does not offer. */
  readonly meaning: CatalogueText | null
}

/** At most two. Users' protocols and real systems have none. */
export function strategiesOf(info: ProtocolInfo): readonly Strategy[] {
  return (info.strategies ?? []).flatMap((setting) => {
    if (setting === undefined) return []
    const { name, values = valuesOf(fieldOf(info, name)) } = setting
    const options = values.map((value) => optionOf(info, name, value))
    return {
      name,
      title: textFor(`strategy.${info.id}.${name}`),
      options,
      ...(setting.isFixed && { isFixed: true }),
    }
  })
}

/** Any valid value of a strategy setting, whether it is offered or not. */
export function optionOf(info: ProtocolInfo, name: string, value: ConfigValue): StrategyOption {
  const key = `strategy.${info.id}.${name}`
  const meaning = textFor(`${key}.${value}.meaning`)
  if (typeof value !== 'number') return { value, title: textFor(`${key}.${value}`), meaning }
  const isOffered = info.strategies?.some((one) => one?.name === name && one.values?.includes(value)) === true
  const title = textFor(name.endsWith('Ms') ? 'text.milliseconds' : `${key}.value`, { value })
  return { value, title, meaning: isOffered ? meaning : null }
}

function fieldOf({ id, configFields }: ProtocolInfo, name: string): ConfigField {
  return required(
    configFields.find((field) => field.name === name),
    `${id} has no setting ${name}.`,
  )
}

function valuesOf(field: ConfigField): readonly ConfigValue[] {
  if (field.kind === 'choice') return field.choices
  return field.kind === 'flag' ? [false, true] : [field.default]
}
