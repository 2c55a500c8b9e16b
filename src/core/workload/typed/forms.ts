/** The requests that a user can type in each workload. The reader and the help beside the field both follow this table. */
import type { OperationShapes } from '../../model/clients/specification.ts'
import { workloadOperations, type Operation, type WorkloadId } from '../../model/operation.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

export interface RequestContext {
  readonly kind: WorkloadId
  /** The number of the bank's accounts. */
  readonly accounts?: number | undefined
  /** The operations of a user's protocol. */
  readonly shapes?: OperationShapes | undefined
  readonly rejectsCas?: boolean | undefined
}

interface ServingProtocol {
  readonly rejectsCas?: true
  readonly code?: { readonly manifest: { readonly workload: string; readonly operations?: OperationShapes } }
}

export type ArgumentKind = 'key' | 'value' | 'number' | 'whole' | 'account' | 'amount'

export interface RequestForm {
  readonly f: Operation['f']
  /** The verbs that mean the same as `f`. */
  readonly aliases: readonly string[]
  /** The operation's fields, in the order in which they are typed. */
  readonly fields: { readonly [name: string]: ArgumentKind }
}

export interface RequestUsage {
  /** `write KEY VALUE`. */
  readonly syntax: CatalogueText | string
  readonly meaning: CatalogueText | null
}

const reads = ['read', 'get', 'r']
const writes = ['write', 'set', 'put', 'w']
const entry = { key: 'key', value: 'value' } as const
const member = { key: 'key', element: 'number' } as const

const forms: readonly RequestForm[] = [
  { f: 'write', aliases: writes, fields: entry },
  { f: 'put', aliases: writes, fields: entry },
  { f: 'propose', aliases: writes, fields: entry },
  { f: 'append', aliases: ['publish'], fields: entry },
  { f: 'add', aliases: [], fields: member },
  { f: 'remove', aliases: [], fields: member },
  { f: 'increment', aliases: ['add'], fields: { key: 'key', by: 'number' } },
  { f: 'transfer', aliases: [], fields: { from: 'account', to: 'account', amount: 'amount' } },
  { f: 'broadcast', aliases: [], fields: { value: 'whole' } },
  { f: 'read', aliases: reads, fields: { key: 'key' } },
  { f: 'read-set', aliases: reads, fields: { key: 'key' } },
  { f: 'read-log', aliases: reads, fields: { key: 'key' } },
  { f: 'read-siblings', aliases: reads, fields: { key: 'key' } },
  { f: 'read-balances', aliases: reads, fields: {} },
  { f: 'read-members', aliases: reads, fields: {} },
  { f: 'cas', aliases: [], fields: { key: 'key', from: 'value', to: 'value' } },
]

const transactionSteps: { readonly [workload in WorkloadId]?: readonly Operation['f'][] } = {
  'list-append': ['append', 'read'],
  'rw-register': ['write', 'read'],
}

export function requestContextOf(
  { workload }: { readonly workload: RequestContext },
  protocol: ServingProtocol | null,
): RequestContext {
  const manifest = protocol?.code?.manifest
  // A user's register has only reads and writes.
  const rejectsCas = protocol?.rejectsCas === true || manifest?.workload === 'register'
  return { ...workload, shapes: manifest?.operations, rejectsCas }
}

/** The forms of a workload's operations, or of the steps of its transactions. */
export function formsOf({ kind, rejectsCas }: RequestContext): RequestForm[] {
  const served = transactionSteps[kind] ?? workloadOperations[kind]
  return forms.filter(({ f }) => served.includes(f) && !(f === 'cas' && rejectsCas))
}

export function syntaxOf({ f }: RequestForm): CatalogueText {
  return textFor(`request.syntax.${f}`)
}

export function callSyntax(name: string, shapes: OperationShapes): string {
  return [name, ...Object.keys(shapes[name]!.args).map((argument) => `${argument}=…`)].join(' ')
}

/** One line for each request that can be typed. */
export function requestUsages(context: RequestContext): RequestUsage[] {
  const { kind, shapes = {} } = context
  if (kind === 'custom')
    return Object.keys(shapes).map((name) => ({ syntax: callSyntax(name, shapes), meaning: null }))
  const usages = formsOf(context).map((form) => ({
    syntax: syntaxOf(form),
    meaning: textFor(`request.meaning.${form.f}`),
  }))
  return kind in transactionSteps
    ? [...usages, { syntax: '… ; …', meaning: textFor('request.meaning.txn') }]
    : usages
}
