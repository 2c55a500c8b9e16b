/**
 * The explanations of settings and roles, and the names of key moments. Their messages load with this module, because the
 * first screen shows none.
 */
import messages from 'virtual:messages/explanations'
import { computed, type ComputedRef } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import {
  explainRoles,
  roleExplanation,
  settingExplanation,
  type ExplainedRole,
} from '../../../core/protocol/_parts/explanations.ts'
import { rolesIn } from '../../../core/protocol/_parts/roles.ts'
import type { ProtocolInfo, RoleDeclaration } from '../../../core/protocol/contract.ts'
import { extendCatalogue } from '../../../core/text/catalogue.ts'
import { localize, t } from '../../kit/text/text.ts'

extendCatalogue(messages)

/** The name of a protocol's key moment, such as "a decision is on disk". */
export function momentName(id: string): string {
  return t(`moment.${id}`)
}

/** Empty for a setting of a user's protocol or system. */
export function settingHint(info: ProtocolInfo, name: string): string {
  const explanation = settingExplanation(info, name)
  return explanation === null ? '' : localize(explanation)
}

/** Empty for a role of a user's protocol or system. */
export function roleHint(role: RoleDeclaration): string {
  const explanation = roleExplanation(role)
  return explanation === null ? '' : localize(explanation)
}

/** The roles in a store's experiment. `explained` leaves out those that no node can have. */
export function useRoles(store: {
  readonly protocol: ProtocolInfo | null
  readonly experiment: Experiment
}): {
  readonly roles: ComputedRef<readonly RoleDeclaration[]>
  readonly explained: ComputedRef<readonly ExplainedRole[]>
} {
  const roles = computed(() => (store.protocol === null ? [] : rolesIn(store.protocol, store.experiment)))
  return {
    roles,
    explained: computed(() => explainRoles(roles.value.filter(({ nodes }) => nodes.length > 0))),
  }
}
