import type { OperatorAction } from '../model/operator-action.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { hasMessage } from '../text/catalogue.ts'

/** "Remove n1 from the cluster". Without `protocol`, a setting keeps its id. */
export function operatorActionText(action: OperatorAction, protocol?: string): CatalogueText {
  if (action.kind !== 'set')
    return textFor(`deed.operate.${action.kind}`, 'node' in action ? { node: action.node } : {})
  const { setting: name, value } = action
  const label = `${protocol}.config.${name}`
  const setting = protocol !== undefined && hasMessage(label) ? textFor(label) : name
  return typeof value === 'number' && name.endsWith('Ms')
    ? textFor('deed.operate.setDuration', { setting, value })
    : textFor('deed.operate.set', { setting, value: String(value) })
}
