/**
 * Validators for a user's protocol: its definition, the code in an experiment, and the values returned from the
 * sandbox.
 */
import * as v from 'valibot'
import type { Json } from '../../core/base/json.ts'
import { checkInfoOf } from '../../core/model/results/check-table.ts'
import type { CodeFault, CodeWorkload, Manifest, ProtocolCode } from '../../core/code/manifest.ts'
import {
  broadcastOrders,
  clockFaultParts,
  codeFaults,
  codeNodesMax,
  codeWorkloads,
  consistencyProblem,
  defaultConditions,
  defaultDriftPercent,
  sourceLengthMax,
} from '../../core/code/manifest.ts'
import { nodeIds } from '../../core/model/identity.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { codeSeedsMax, earlierCodeMax } from '../code.ts'
import { UserError } from '../user-error.ts'
import {
  choice,
  flag,
  isObject,
  list,
  numberWithin,
  problem,
  record,
  describeValue,
  text,
  wholeNumber,
} from './field.ts'
import { generatorGuard } from './generator-guard.ts'
import { validateWith } from './validate.ts'

const kebabCase = (lengthMax: number) =>
  v.pipe(
    text(lengthMax, 1),
    v.check(
      (name) => /^[a-z0-9]+(-[a-z0-9]+)*$/.test(name),
      (issue) => problem('source.notKebabCase', { input: describeValue(issue.input) }),
    ),
  )

const settingName = v.pipe(
  text(60, 1),
  v.check(
    (name) => /^[A-Za-z]\w*$/.test(name),
    (issue) => problem('source.invalidName', { input: describeValue(issue.input) }),
  ),
)

const invariantName = v.pipe(
  text(60, 1),
  v.check(
    (name) => checkInfoOf(name).isReserved !== true,
    (issue) => problem('source.checkNameTaken', { input: describeValue(issue.input) }),
  ),
)

/** An object of at most 100 members. */
function limitedRecord<K extends v.GenericSchema<string>, S extends v.GenericSchema>(key: K, value: S) {
  return v.pipe(
    v.record(key, value, (issue) => problem('validation.notObject', { input: describeValue(issue.input) })),
    v.check(
      (members) => Object.keys(members).length <= 100,
      (issue) => problem('validation.tooManyItems', { count: Object.keys(issue.input).length, max: 100 }),
    ),
  )
}

const operationName = v.pipe(
  text(60, 1),
  v.check(
    (name) => /^[A-Za-z][\w-]*$/.test(name),
    (issue) => problem('source.invalidName', { input: describeValue(issue.input) }),
  ),
)

const argumentName = v.pipe(
  settingName,
  v.check(
    (name) => !['client', 'seq', 'f'].includes(name),
    (issue) => problem('source.argumentNameTaken', { input: describeValue(issue.input) }),
  ),
)

const operationArguments = limitedRecord(
  argumentName,
  v.custom<readonly Json[] | 'unique'>(
    (value) => value === 'unique' || (Array.isArray(value) && value.length > 0),
    (issue) => problem('source.invalidArgument', { input: describeValue(issue.input) }),
  ),
)

function operationsOf<S extends v.GenericSchema>(operation: S) {
  return v.pipe(
    limitedRecord(operationName, operation),
    v.check(
      (operations) => Object.keys(operations).length > 0,
      () => problem('source.noOperations'),
    ),
  )
}

const members = {
  name: kebabCase(40),
  workload: choice<readonly CodeWorkload[]>(codeWorkloads),
  nodes: v.pipe(
    list(wholeNumber(1, codeNodesMax), codeNodesMax),
    v.check(
      (sizes) => sizes.length > 0,
      () => problem('source.noClusterSizes'),
    ),
  ),
  consistency: choice(['strong', 'eventual']),
  order: v.exactOptional(list(choice(broadcastOrders), 100)),
  faults: list(choice<readonly CodeFault[]>([...codeFaults, ...clockFaultParts]), 100),
  tolerates: choice(['none', 'minority']),
  recoveryMs: v.nullable(numberWithin(1, 60_000)),
  deduplicates: flag(),
  config: limitedRecord(settingName, numberWithin(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)),
  mutants: limitedRecord(kebabCase(60), text(1_000)),
}

/** The assumptions that a protocol may state. A manifest has only those that it does state. */
const assumptions = {
  links: v.exactOptional(choice(['fifo'])),
  driftPercent: v.exactOptional(numberWithin(0, 50)),
  neverFail: v.exactOptional(list(text(40, 1), codeNodesMax)),
  downAtOnce: v.exactOptional(wholeNumber(0, codeNodesMax)),
}

/** The requirements that only a lab can set. */
const labRequirements = {
  majorityServes: v.exactOptional(flag()),
  algorithm: v.exactOptional(choice(['raft', 'abd'])),
}

/** The members of a definition that a lab's programming step fixes. A lab always checks liveness. */
export const requirementsGuard = record({
  workload: choice<readonly CodeWorkload[]>(codeWorkloads.filter((workload) => workload !== 'custom')),
  consistency: v.exactOptional(members.consistency),
  nodes: v.exactOptional(members.nodes),
  faults: v.exactOptional(list(choice<readonly CodeFault[]>(codeFaults), 100)),
  tolerates: v.exactOptional(members.tolerates),
  recoveryMs: v.exactOptional(members.recoveryMs.wrapped),
  deduplicates: v.exactOptional(members.deduplicates),
  order: members.order,
  ...labRequirements,
})

export const codeGuard = record({
  file: text(255, 1),
  source: text(sourceLengthMax),
  manifest: v.pipe(
    record({
      ...members,
      ...assumptions,
      ...labRequirements,
      operations: v.exactOptional(operationsOf(record({ args: operationArguments, readOnly: flag() }))),
      invariants: list(invariantName, 100),
      hasLeader: flag(),
    }),
    v.check(
      ({ workload, operations }) => (operations !== undefined) === (workload === 'custom'),
      () => problem('source.specificationNeedsCustom'),
    ),
  ),
}) satisfies v.GenericSchema<unknown, ProtocolCode>

/** The editor's text. Its limit exceeds that of a source, so that a text too long to load can still be saved. */
export const editedText = text(5 * sourceLengthMax)
const fileMembers = { file: text(255, 1), source: editedText }
export const codeFileGuard = record(fileMembers)
export const codeDraftGuard = record({
  ...fileMembers,
  loaded: v.nullable(editedText),
  watched: v.nullable(text(4_096, 1)),
  earlier: list(codeFileGuard, earlierCodeMax),
})

const seed = wholeNumber(0, Number.MAX_SAFE_INTEGER)
export const codeTestGuard = record({
  seeds: v.lazy((input) => (Array.isArray(input) ? list(seed, 2) : wholeNumber(1, codeSeedsMax))),
  generator: v.exactOptional(generatorGuard),
  mutant: v.exactOptional(kebabCase(60)),
  config: v.exactOptional(members.config),
})

/** A handler function, as the sandbox serializes it. */
const handler = v.custom(
  (value) => isObject(value) && 'function' in value,
  (issue) => problem('source.notFunction', { input: describeValue(issue.input) }),
)

const definitionGuard = record({
  ...v.partial(v.object(members)).entries,
  ...assumptions,
  name: members.name,
  workload: members.workload,
  init: handler,
  onRequest: handler,
  onMessage: v.optional(handler),
  onTimer: v.optional(handler),
  onDisconnect: v.optional(handler),
  disk: v.optional(limitedRecord(text(200, 1), v.unknown())),
  specification: v.optional(
    record({
      init: handler,
      operations: operationsOf(
        record({ args: v.optional(operationArguments), readOnly: v.optional(flag()), apply: handler }),
      ),
    }),
  ),
  view: v.optional(handler),
  log: v.optional(handler),
  invariants: v.optional(limitedRecord(invariantName, handler)),
  eventually: v.optional(limitedRecord(text(200, 1), handler)),
})

/**
 * Builds the manifest from the sandbox's description of a definition. Throws a `UserError` that starts with the invalid
 * member.
 */
export function manifestOf(description: unknown): Manifest {
  if (!isObject(description) || Array.isArray(description) || 'function' in description)
    throw new UserError(textFor('source.noProtocolFound'))
  const definition = validateWith(definitionGuard, description)
  const defaults = defaultConditions(definition.consistency)
  const { consistency } = defaults
  const { name, workload, recoveryMs = defaults.recoveryMs } = definition
  const inconsistency = consistencyProblem({ consistency, workload })
  if (inconsistency !== null) throw new UserError(inconsistency)
  if (definition.order !== undefined && workload !== 'broadcast')
    throw new UserError(problemAt('order', textFor('source.orderNeedsBroadcast', { workload })))
  const isOpaque = [definition.view, definition.log, definition.disk].every((member) => member === undefined)
  for (const group of ['invariants', 'eventually'] as const)
    if (definition[group] !== undefined && isOpaque)
      throw new UserError(problemAt(group, textFor('source.invariantsNeedView')))
  if (definition.eventually !== undefined && recoveryMs === null)
    throw new UserError(problemAt('eventually', textFor('source.eventuallyNeedsRecovery')))
  const { specification, links } = definition
  if ((specification !== undefined) !== (workload === 'custom'))
    throw new UserError(problemAt('specification', textFor('source.specificationNeedsCustom')))
  if (definition.onDisconnect !== undefined && links === undefined)
    throw new UserError(problemAt('onDisconnect', textFor('source.disconnectNeedsFifo')))
  const operations = Object.entries(specification?.operations ?? {}).map(
    ([f, { args = {}, readOnly = false }]) => [f, { args, readOnly }] as const,
  )
  const { nodes = defaults.nodes, faults = defaults.faults, neverFail, downAtOnce, driftPercent } = definition
  const hasDrift = definition.faults?.includes('drift') === true
  if (driftPercent !== undefined && (!hasDrift || definition.faults!.includes('clock')))
    throw new UserError(problemAt('driftPercent', textFor('source.driftNotDeclared')))
  const smallest = nodeIds(Math.min(...nodes))
  const node = neverFail?.find((id) => !smallest.includes(id))
  if (node !== undefined)
    throw new UserError(
      problemAt('neverFail', textFor('source.nodeNotInCluster', { node, nodes: smallest.join(', ') })),
    )
  return {
    name,
    workload,
    nodes,
    consistency,
    ...(definition.order !== undefined && { order: definition.order }),
    ...(specification !== undefined && { operations: Object.fromEntries(operations) }),
    ...(links !== undefined && { links }),
    faults,
    ...(hasDrift && { driftPercent: driftPercent ?? defaultDriftPercent }),
    ...(neverFail !== undefined && { neverFail }),
    ...(downAtOnce !== undefined && { downAtOnce }),
    tolerates: definition.tolerates ?? defaults.tolerates,
    recoveryMs,
    deduplicates: definition.deduplicates ?? defaults.deduplicates,
    config: definition.config ?? {},
    mutants: definition.mutants ?? {},
    invariants: Object.keys(definition.invariants ?? {}),
    hasLeader: false,
  }
}
