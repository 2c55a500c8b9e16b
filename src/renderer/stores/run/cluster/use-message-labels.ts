/** Labels for the selected message's type and fields, as the protocol's paper names them. */
import { computed, type ComputedRef } from 'vue'
import { fieldName, messageName } from '../../../../core/model/display/message-names.ts'
import { protocolInfoOf } from '../../../../core/protocol/protocol-info-of.ts'
import { t } from '../../../kit/text/text.ts'
import { useWorkbench } from '../workbench.ts'
import { useSelection } from '../selection.ts'

export function useMessageLabels(): {
  readonly typeName: ComputedRef<string>
  readonly nameOf: (field: string) => string
  readonly valueOf: (value: string | number | boolean) => string
} {
  const workbench = useWorkbench()
  const selection = useSelection()
  const info = computed(() => protocolInfoOf(workbench.experiment))
  const type = computed(() => selection.message?.type ?? '')
  return {
    typeName: computed(() => messageName(info.value, type.value)),
    nameOf: (field) => fieldName(info.value, type.value, field),
    valueOf: (value) =>
      typeof value === 'boolean' ? t(value ? 'message.yes' : 'message.no') : String(value),
  }
}
