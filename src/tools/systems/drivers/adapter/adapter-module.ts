/** Loads and validates an adapter. This runs in the adapter's process. */
import { realpathSync } from 'node:fs'
import module from 'node:module'
import { basename } from 'node:path'
import { pathToFileURL } from 'node:url'
import { inspect } from 'node:util'
import * as v from 'valibot'
import type { System } from 'faultline'
import { findClosestName } from '../../../../contract/guard/nearest-key.ts'
import { UserError } from '../../../../contract/user-error.ts'
import type { Config } from '../../../../core/protocol/contract.ts'
import {
  systemNodesMax,
  systemWorkloads as workloads,
} from '../../../../core/model/external/system-bounds.ts'
import { typedConfig } from '../../../../core/protocol/_external/system-manifest.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import type { AdapterDescription } from './adapter-calls.ts'

/** A guard, and the TypeScript type that messages show for it. */
export type Shape<T> = readonly [guard: v.GenericSchema<unknown, T>, type: string]

const name = v.pipe(v.string(), v.regex(/^[A-Za-z][\w-]{0,39}$/))
const milliseconds = v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(3_600_000)))
const optionalFunction: Shape<unknown> = [v.optional(v.function()), 'function']
const servesGuard = v.picklist(['any', 'leaders'])

const members: { readonly [member in keyof System]-?: Shape<unknown> } = {
  name: [v.pipe(v.string(), v.minLength(1), v.maxLength(40)), 'string (1..40)'],
  nodes: [v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(systemNodesMax)), `1..${systemNodesMax}`],
  ports: [
    v.pipe(
      v.array(name),
      v.minLength(1),
      v.maxLength(10),
      v.check((names) => new Set(names).size === names.length),
    ),
    "['client', 'peer', …]",
  ],
  settings: [
    v.optional(v.record(name, v.union([v.pipe(v.number(), v.finite()), v.boolean(), v.string()]))),
    '{ [name]: number | boolean | string }',
  ],
  install: [v.optional(v.string()), 'string'],
  addressing: [v.optional(v.picklist(['shared', 'per-peer'])), "'shared' | 'per-peer'"],
  serves: [v.optional(v.union([servesGuard, v.function()])), "'any' | 'leaders' | function"],
  promises: optionalFunction,
  workloads: [v.optional(v.array(v.picklist(workloads))), `('${workloads.join("' | '")}')[]`],
  settleMs: [milliseconds, '0..3600000'],
  startTimeoutMs: [milliseconds, '0..3600000'],
  failoverMs: [milliseconds, '0..3600000'],
  failoverAction: [v.optional(name), 'string'],
  prepare: optionalFunction,
  start: [v.function(), 'function'],
  connect: [v.function(), 'function'],
  close: optionalFunction,
  form: optionalFunction,
  role: optionalFunction,
  hadNoEffect: optionalFunction,
  register: [
    v.optional(v.strictObject({ read: v.function(), write: v.function(), cas: v.optional(v.function()) })),
    '{ read(), write(), cas?() }',
  ],
  set: [v.optional(v.strictObject({ add: v.function(), read: v.function() })), '{ add(), read() }'],
  txn: optionalFunction,
  lock: [
    v.optional(v.strictObject({ acquire: v.function(), release: v.function() })),
    '{ acquire(), release() }',
  ],
  actions: [v.optional(v.record(name, v.function())), '{ [name]: function }'],
}

export async function loadAdapter(path: string): Promise<System> {
  const system = await importDefault(path)
  if (typeof system !== 'object' || system === null) throw new UserError(textFor('adapter.notExported'))
  const known = Object.keys(members)
  const member = Object.keys(system).find((key) => !known.includes(key))
  if (member !== undefined) {
    const suggestion = findClosestName(member, known)
    throw new UserError(
      textFor('adapter.unknownMember', { member, expected: suggestion ?? known.join(', ') }),
    )
  }
  for (const [key, [guard, expected]] of Object.entries(members)) {
    const value: unknown = Reflect.get(system, key)
    if (!v.is(guard, value))
      throw new UserError(textFor('adapter.invalidMember', { member: key, found: shown(value), expected }))
  }
  return system as System
}

export function describeAdapter(system: System, config: Config): AdapterDescription {
  const settings = { ...system.settings, ...typedConfig(config, system.settings ?? {}) }
  const { serves: given = 'any' } = system
  const serves = returned('serves', typeof given === 'function' ? given(settings) : given, [
    servesGuard,
    "'any' | 'leaders'",
  ])
  if (serves === 'leaders' && system.role === undefined) throw new UserError(textFor('adapter.needsRole'))
  const { failoverAction = null } = system
  const actions = Object.keys(system.actions ?? {})
  if (failoverAction !== null && !actions.includes(failoverAction))
    throw new UserError(textFor('adapter.unknownFailoverAction', { name: failoverAction }))
  if (failoverAction !== null && system.role === undefined)
    throw new UserError(textFor('adapter.failoverActionNeedsRole'))
  const offered = (system.workloads ?? workloads).filter((workload) =>
    workload === 'list-append' || workload === 'rw-register' ? system.txn !== undefined : system[workload],
  )
  if (offered.length === 0) throw new UserError(textFor('adapter.noOperations'))
  return {
    name: system.name,
    nodes: system.nodes,
    ports: system.ports,
    settings: system.settings ?? {},
    install: system.install ?? null,
    addressing: system.addressing ?? 'shared',
    serves,
    promises:
      system.promises === undefined
        ? null
        : returned('promises', system.promises(settings), [v.array(v.string()), 'string[]']),
    workloads: offered,
    hasCas: system.register?.cas !== undefined,
    hasRoles: system.role !== undefined,
    hasForm: system.form !== undefined,
    actions,
    settleMs: system.settleMs ?? 1_000,
    startTimeoutMs: system.startTimeoutMs ?? 60_000,
    failoverMs: system.failoverMs ?? (failoverAction === null ? null : 0),
    failoverAction,
  }
}

/** Validates what a function of the adapter returned. */
export function returned<T>(member: string, value: unknown, [guard, expected]: Shape<T>): T {
  const result = v.safeParse(guard, value)
  if (result.success) return result.output
  throw new UserError(textFor('adapter.invalidResult', { member, found: shown(value), expected }))
}

/**
 * The first line of an error and of its cause, which is all that `fetch` says about a failure. It becomes part of a
 * sentence, so it has no full stop.
 */
export function errorText(error: unknown): string {
  const clause = (text: string): string => text.split('\n', 1)[0]!.replace(/(?<!\.)\.\s*$/, '')
  if (!(error instanceof Error)) return typeof error === 'string' ? clause(error).slice(0, 300) : shown(error)
  const cause = error.cause instanceof Error ? `: ${clause(error.cause.message)}` : ''
  return (clause(error.message || error.name) + cause).slice(0, 300)
}

/** An error with the line of the adapter that it came from, if its stack has one. */
export function locatedErrorText(error: unknown, path: string): string {
  const stack = error instanceof Error ? (error.stack ?? '') : ''
  const line = /^\d+/.exec(stack.split(`${pathToFileURL(realpathSync(path)).href}:`)[1] ?? '')?.[0]
  return errorText(error) + (line === undefined ? '' : ` (${basename(path)}:${line})`)
}

export function shown(value: unknown): string {
  const text = inspect(value, { depth: 3, breakLength: Infinity, compact: true, maxArrayLength: 8 })
  return text.length > 200 ? `${text.slice(0, 200)}…` : text
}

async function importDefault(path: string): Promise<unknown> {
  module.registerHooks(await import('./adapter-hooks.ts'))
  try {
    return ((await import(pathToFileURL(path).href)) as { readonly default?: unknown }).default
  } catch (error) {
    const name = /^Cannot find (?:package|module) '((?:@[\w.-]+\/)?\w[\w.-]*)['/]/.exec(errorText(error))?.[1]
    if (name !== undefined) throw new UserError(textFor('adapter.missingPackage', { name }))
    throw new UserError(textFor('adapter.cannotLoad', { reason: locatedErrorText(error, path) }))
  }
}
