<script setup lang="ts">
import { computed, type Component } from 'vue'
import type { FaultField } from '../../../core/fault/kinds/fault-definition.ts'
import { kindOfFault } from '../../../core/fault/kinds/index.ts'
import { clientLinks, type FaultAction, type PartitionShape } from '../../../core/model/fault.ts'
import { fixedRolesOf, possibleBackups } from '../../../core/protocol/_parts/roles.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { literal } from '../../../core/text/catalogue-text.ts'
import ChoiceField from '../../kit/ChoiceField.vue'
import NumberField from '../../kit/NumberField.vue'
import { localize, t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useFaultText } from '../../stores/run/use-fault-text.ts'
import DraftChoiceField from '../experiment/DraftChoiceField.vue'
import DraftNumberField from '../experiment/DraftNumberField.vue'
import { useRoles } from '../experiment/explanations.ts'
import PartitionGroups from './PartitionGroups.vue'
import { settingsOf, toDisplayNumber } from '../../../core/fault/fault-settings.ts'
import { linkEnds, targetOf, withSetting, withShape } from '../../stores/experiment/fault-edits.ts'
import { offeredSelectors } from '../../stores/experiment/fault-targets.ts'
import { siteTarget } from '../../../core/model/settings/sites.ts'
import { namesSite } from '../../../core/fault/partition.ts'

/** The targets and settings of a fault of any kind. With a `path`, the fault is part of the draft. */
const { action, path } = defineProps<{ action: FaultAction; path?: string }>()
const emit = defineEmits<{ change: [action: FaultAction] }>()
const textOf = useFaultText()
const workbench = useWorkbench()

const NumberInput: Component = path === undefined ? NumberField : DraftNumberField
const ChoiceInput: Component = path === undefined ? ChoiceField : DraftChoiceField
const shapes: readonly PartitionShape[] = ['halves', 'isolate', 'one-way', 'bridge', 'ring', 'groups']
const singleLink = 'single link'
const target = computed(() => targetOf(action))
const linkEndpoints = computed(() => ('links' in action ? linkEnds(action.links) : null))
const sites = computed(() => workbench.experiment.sites ?? [])
const isBetweenSites = (fault: FaultAction): boolean =>
  fault.kind === 'partition' && namesSite(fault, sites.value)
const { roles, explained } = useRoles(workbench)
const targets = computed(() => {
  const hasBackups = possibleBackups(roles.value).length > 0
  const selectors =
    action.kind === 'random-failures' ? ['all'] : offeredSelectors(workbench.protocol, hasBackups)
  return choices(
    [...selectors, ...sites.value.map(({ name }) => siteTarget(name)), ...workbench.ids],
    target.value,
    targetLabel,
  )
})
/** The meaning of the chosen selector, and then the nodes of each role. */
const targetHint = computed(() => {
  const key = `role.selector.${target.value}`
  const lines = explained.value.map(({ key: name, placement }) =>
    t('text.setting', { title: t(name), value: localize(placement) }),
  )
  return [...(hasMessage(key) ? [t(key)] : []), ...lines].join('\n')
})
const links = computed(() => [
  { value: 'all', label: t('faults.allLinks') },
  ...(workbench.ids.length > 1 || linkEndpoints.value !== null
    ? [{ value: singleLink, label: t('faults.oneLink') }]
    : []),
  ...(kindOfFault(action.kind).acceptsClientLinks === true || target.value === clientLinks
    ? [{ value: clientLinks, label: t('faults.clientLinks') }]
    : []),
  ...targets.value
    .filter(({ value }) => value !== 'all' && value !== clientLinks)
    .map(({ value, label }) => ({ value, label: t('faults.linksOf', { target: label }) })),
])

/** A node is named with the roles that it always has and some other node does not: `n1 (view service)`. */
function targetLabel(name: string): string {
  const names = fixedRolesOf(roles.value, name)
    .filter(({ nodes }) => nodes.length < workbench.ids.length)
    .map(({ key }) => t(key))
  if (names.length === 0) return textOf(name)
  return t('page.nodeInRole', { node: name, role: literal(names.join(t('text.listSeparator'))) })
}

/** Always includes the current value, so that a fault that is no longer valid still shows it. */
function choices(values: readonly string[], current: string | null, labelOf: (value: string) => string) {
  return [...new Set([...values, current ?? values[0]!])].map((value) => ({ value, label: labelOf(value) }))
}

/** Returns the props and the change handler for one field of the fault. */
function bind(
  name: string,
  label: string,
  value: number | string,
  change = (next: never) => set(name, next),
) {
  return { label, value, onChange: change, ...(path !== undefined && { path: `${path}.${name}` }) }
}

function set(name: string, value: number | string): void {
  update(withSetting(action, name, value))
}

/** A partition that comes to name a site keeps the clients with their sites, as it does by default in a file. */
function update(next: FaultAction): void {
  emit('change', isBetweenSites(next) && !isBetweenSites(action) ? withSetting(next, 'clients', '') : next)
}

function setShape(shape: PartitionShape): void {
  if (action.kind === 'partition')
    emit('change', withShape(action, shape, workbench.ids, offeredSelectors(workbench.protocol)[0]))
}

function setLinks(value: string): void {
  set('links', value === singleLink ? workbench.ids.slice(0, 2).join('-') : value)
}

/** Choosing the node at the other end swaps the ends. */
function setEnd(end: 'from' | 'arrow' | 'to', value: string): void {
  const before = linkEndpoints.value!
  const { from, arrow, to }: typeof before = { ...before, [end]: value }
  set('links', from === to ? before.to + arrow + before.from : from + arrow + to)
}

function numberProps(field: FaultField & { readonly kind: 'number' }, value: number) {
  const isFraction = field.unit === 'share'
  const change = (next: number): void =>
    set(field.name, isFraction ? Number((next / 100).toPrecision(12)) : next)
  return {
    ...bind(field.name, t(`fault.field.${field.name}`), toDisplayNumber(field, value), change),
    min: toDisplayNumber(field, field.min),
    max: toDisplayNumber(field, field.max),
    unit: isFraction ? '%' : field.unit,
  }
}

function settingChoices(field: FaultField, value: string) {
  if (field.kind === 'choice')
    return choices(field.choices, value, (choice) => t(`${field.keyPrefix}.${choice}`))
  if (field.kind === 'action') return choices(workbench.experiment.system?.actions ?? [], value, String)
  return choices(
    ['', ...Object.keys(workbench.protocol?.tables ?? {})],
    value,
    (choice) => choice || t('fault.anyTable'),
  )
}
</script>

<template>
  <ChoiceInput
    v-if="action.kind === 'partition'"
    v-bind="bind('shape', t('faults.shape'), action.shape, setShape)"
    :choices="choices(shapes, null, textOf)"
  />
  <ChoiceInput
    v-if="'links' in action"
    v-bind="bind('links', t('faults.links'), target ?? singleLink, setLinks)"
    :hint="targetHint"
    :choices="links"
  />
  <ChoiceInput
    v-else-if="target !== null"
    v-bind="bind('target', t('faults.target'), target)"
    :hint="targetHint"
    :choices="targets"
  />
  <template v-if="linkEndpoints !== null">
    <ChoiceInput
      v-for="end in ['from', 'to'] as const"
      :key="end"
      v-bind="bind(end, t(`faults.link-${end}`), linkEndpoints[end], (node) => setEnd(end, node))"
      :choices="choices(workbench.ids, linkEndpoints[end], targetLabel)"
    />
    <ChoiceInput
      v-bind="bind('arrow', t('faults.direction'), linkEndpoints.arrow, (arrow) => setEnd('arrow', arrow))"
      :choices="[
        { value: '-', label: t('faults.bothWays') },
        { value: '>', label: t('faults.oneWay') },
      ]"
    />
  </template>
  <template v-if="action.kind === 'partition'">
    <PartitionGroups
      v-if="action.shape === 'groups'"
      :groups="action.groups ?? []"
      :in-draft="path !== undefined"
      @change="(groups) => action.kind === 'partition' && update({ ...action, groups })"
    />
    <ChoiceInput
      v-bind="
        bind(
          'clients',
          t('faults.clients'),
          action.clients ?? (isBetweenSites(action) ? 'home' : 'everywhere'),
        )
      "
      :choices="[
        { value: 'everywhere', label: t('faults.clientsEverywhere') },
        { value: 'home', label: t(isBetweenSites(action) ? 'site.clientsStay' : 'faults.clientsHome') },
      ]"
    />
  </template>
  <template v-for="{ field, value } in settingsOf(action)" :key="`${action.kind} ${field.name}`">
    <NumberInput v-if="field.kind === 'number'" v-bind="numberProps(field, Number(value))" />
    <ChoiceInput
      v-else
      v-bind="bind(field.name, t(`fault.field.${field.name}`), value)"
      :choices="settingChoices(field, String(value))"
    />
  </template>
</template>
