/** The built-in protocols as the choices of a form field, grouped by family. */
import { computed, type ComputedRef } from 'vue'
import { protocolInfos } from '../../../core/protocol/protocol-infos.ts'
import { families, type ProtocolInfo } from '../../../core/protocol/contract.ts'
import { t } from '../../kit/text/text.ts'

export function useProtocolChoices(
  isOffered: (info: ProtocolInfo) => boolean = () => true,
): ComputedRef<{ value: string; label: string; group: string }[]> {
  return computed(() =>
    families.flatMap((family) =>
      protocolInfos
        .filter((info) => info.family === family && isOffered(info))
        .map(({ id, title }) => ({ value: id, label: t(title), group: t(`family.${family}`) })),
    ),
  )
}
