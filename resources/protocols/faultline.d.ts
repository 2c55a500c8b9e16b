/** The public API of the package `faultline`. All times are milliseconds. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined }
/** `n1`, `n2`, … */
export type NodeId = string

/** The operations of each workload, and after the arrow the value to reply with. */
export interface Operations {
  /** One key. read → the value, null at first; write → nothing. */
  register: { f: 'read'; key: string } | { f: 'write'; key: string; value: number }
  /** Several keys. cas → whether it swapped. */
  kv: Operations['register'] | { f: 'cas'; key: string; from: number; to: number }
  /** read → the sum; increment → nothing. `by` may be negative. */
  counter: { f: 'read'; key: string } | { f: 'increment'; key: string; by: number }
  /** read-set → the elements in any order; add → nothing. */
  set: { f: 'read-set'; key: string } | { f: 'add'; key: string; element: number }
  /** Consensus, one instance per key. propose → the chosen value. */
  decree: { f: 'propose'; key: string; value: number }
  /** txn → the steps, with the list that each `r` read in place of its null. */
  'list-append': { f: 'txn'; steps: (['r', string, null] | ['append', string, number])[] }
  /** broadcast → nothing. Every node then calls `ctx.deliver` with the value, which is unique. */
  broadcast: { f: 'broadcast'; value: number }
}
export type Workload = keyof Operations
/** The workload `custom` has a protocol's own operations, such as `{ f: 'lock'; name: string } | { f: 'holders' }`. */
export type CustomOperation = { f: string }
/** The type of own operations that are not declared. */
export type AnyOperation = { f: string; [argument: string]: any }
/** Plain data: store it or forward it; any node may reply. `seq` rises per client, and a retry keeps it. */
export type Request<W extends Workload | 'custom' = Workload, O extends CustomOperation = AnyOperation> = { client: string; seq: number } & (Operations[W & Workload] | { custom: O }[W & 'custom'])

/** The operations `O` of the workload `custom`, as a single server with the state `T` would execute them. Replies must be linearizable with respect to it. */
export interface Specification<O extends CustomOperation, T = any> {
  /** The initial state: an object, which may hold what a node's state may. */
  init(): T
  operations: {
    readonly [F in O['f']]: {
      /** Clients draw each argument from its list. `'unique'` is a number that no other operation has. */
      args?: { readonly [A in Exclude<keyof (O & { f: F }), 'f'>]: readonly (O & { f: F })[A][] | 'unique' }
      /** It changes nothing, so clients retry it. */
      readOnly?: boolean
      /** Changes the state in place, and returns the reply. It must be deterministic, and accept the operation in every state. */
      apply(state: T, operation: O & { f: F; client: string }): Json | void
    }
  }
}
/** The type of a disk whose keys are not declared. */
export type AnyDisk = { [key: string]: Json | undefined }

/** Valid during one handler call. Arguments are copied at the call and must be JSON. Later releases may add members, so cast a hand-made one with `as`. */
export interface Context<M, D = AnyDisk> {
  readonly id: NodeId
  /** 1 at the first start, and higher after each restart, even if the disk was lost. */
  readonly incarnation: number
  /** If the protocol declares `disk`: its initial values, overlaid with all that this node has persisted, durable or not yet. Values are frozen. */
  readonly disk: Readonly<D>
  /** All nodes, in the same order everywhere; `peers` leaves out this one. */
  readonly nodes: readonly NodeId[]
  readonly peers: readonly NodeId[]
  readonly config: { readonly [name: string]: number }
  /** The injected bug that is switched on. */
  readonly mutant: string | null
  /** The monotonic clock; it may drift. */
  readonly now: number
  /** The time of day; it may be wrong, and may jump. */
  readonly wallClock: number
  /** Seeded, in [0, 1); another stream for each node and each restart. */
  random(): number
  /** Unordered, even without faults, unless `links` is `fifo`. A node may send to itself. */
  send(to: NodeId | readonly NodeId[], message: M): void
  reply(request: Request<Workload | 'custom', CustomOperation>, value?: Json): void
  /** Guarantees that this attempt never takes effect. The client tries `leader`, or else the next node. */
  reject(request: Request<Workload | 'custom', CustomOperation>, leader?: NodeId | null): void
  /** Tells the client that the operation may or may not take effect, now or later. The client does not retry it. */
  replyUnknown(request: Request<Workload | 'custom', CustomOperation>): void
  /** `undefined` deletes. The writes of one handler call are atomic. Later sends and replies wait until they are durable. */
  persist<K extends keyof D & string>(key: K, value: D[K] | undefined): void
  /** Fires once, after `ms` or a uniform time up to `maxMs`; replaces a timer of that name. `ms` is at least 1. */
  setTimer(name: string, ms: number, maxMs?: number): void
  clearTimer(name: string): void
  /** For `broadcast`: hands a request's value to the application. Counts once earlier writes are durable. */
  deliver(value: number): void
  /** Asserts that no node, at any time, gives another value for this key. Counts once earlier writes are durable. */
  agree(key: string, value: Json): void
}

/** The summary of a node that Faultline shows; recorded whenever it changes. Faults aimed at the leader hit `role: 'leader'` with the highest `term`. */
export type View = { role?: string; term?: number; [label: string]: string | number | boolean | null | undefined }
/** An entry of a log as invariants see it, such as its term. */
export type LogEntry = string | number | boolean | null
export type FaultKind = 'crash' | 'pause' | 'partition' | 'loss' | 'delay' | 'duplicate' | 'reorder' | 'clock'
/** The parts of `clock` that a lease can tolerate: only `wallClock` jumps; both clocks drift by at most `driftPercent`. */
export type ClockFault = 'wall-clock' | 'drift'

/** `S` is changed in place and holds primitives, plain objects, arrays, Maps and Sets. Handlers are synchronous. */
export interface Protocol<S, M extends { type: string }, W extends Workload | 'custom', D = AnyDisk, O extends CustomOperation = AnyOperation> {
  /** kebab-case, at most 40 characters. */
  name: string
  workload: W
  /** Required for the workload `custom`. */
  specification?: Specification<O>
  /** `fifo`: two nodes share a connection, which delivers in order and once. If it breaks, it loses a suffix in each direction, and a new one follows. */
  links?: 'fifo'
  /** The initial values of `ctx.disk`. */
  disk?: D
  /** Cluster sizes to test, 1 to 25, the usual one first. Default [3, 5]. */
  nodes?: readonly number[]
  /** `eventual` (register, counter, set): replicas converge, and a counter or set loses nothing. Default `strong`. */
  consistency?: 'strong' | 'eventual'
  /** For `broadcast`: the orders in which it delivers. Default: none. */
  order?: readonly ('fifo' | 'causal' | 'total')[]
  /** The faults that it must be safe under. Default: all. */
  faults?: readonly (FaultKind | ClockFault)[]
  /** With the fault `drift`: the most by which a clock runs fast or slow, 0 to 50. Default 1. */
  driftPercent?: number
  /** The nodes that never crash or pause, such as a view server. Network faults still affect them. */
  neverFail?: readonly NodeId[]
  /** The most nodes that are crashed, paused or recovering at one time. Default: any number. */
  downAtOnce?: number
  /** How many nodes may crash permanently while the others serve. Default `minority`; `none` if eventual. */
  tolerates?: 'none' | 'minority'
  /** This long after the last fault it serves again, and has converged. Default 2000; null: liveness is not checked. */
  recoveryMs?: number | null
  /** True: clients retry timed-out writes too. Default: only reads. */
  deduplicates?: boolean
  /** Settings with their defaults, for the editor and for campaign grids. */
  config?: { readonly [name: string]: number }
  /** Injected bugs: name → description. */
  mutants?: { readonly [name: string]: string }
  /** At every start and restart. `disk` has what was persisted, sorted by key. */
  init(ctx: Context<M, D>, disk: ReadonlyMap<string, unknown>): S
  onRequest(ctx: Context<M, D>, state: S, request: Request<W, O>): void
  onMessage?(ctx: Context<M, D>, state: S, message: M, from: NodeId): void
  onTimer?(ctx: Context<M, D>, state: S, name: string): void
  /** With `links: 'fifo'`: the connection to `peer` has broken. Called before any message of the next one, on which `send` now sends. */
  onDisconnect?(ctx: Context<M, D>, state: S, peer: NodeId): void
  view?(state: S): View
  /** The node's log, for invariants. Called after every handler. */
  log?(state: S): readonly LogEntry[]
  /** Each must be true whenever a view or a log changes. It gets the nodes that are up, in the order of `nodes`, and their logs by id. A test may call one without the logs. */
  invariants?: { readonly [name: string]: (views: readonly (View & { id: NodeId })[], ...logs: { readonly [id: NodeId]: readonly LogEntry[] }[]) => boolean }
}
/** Returns its argument. A protocol file has the result as its default export. */
export function defineProtocol<S, M extends { type: string }, W extends Workload | 'custom', D = AnyDisk, O extends CustomOperation = AnyOperation>(protocol: Protocol<S, M, W, D, O>): Protocol<S, M, W, D, O>

export interface TestOptions {
  /** A count from seed 1, or first and last. Default 100. */
  seeds?: number | readonly [first: number, last: number]
  mutant?: string
  config?: { readonly [name: string]: number }
  /** Go on after the first failing seed. */
  keepGoing?: boolean
  /** The generator of the fault schedules. Default 4, which adds short runs; 1 to 3 are those of earlier releases. */
  generator?: 1 | 2 | 3 | 4
  /** The only strategy to use, as a failure names it. By default each seed has its own. */
  strategy?: string
}
/** Also the output of `faultline test --json`. */
export interface TestResult {
  verdict: 'ok' | 'illegal' | 'unknown'
  /** Seeds that were run: passed + failed + unknown. */
  seeds: number
  passed: number
  failed: number
  unknown: number
  /** The short runs that were made before the seeds' own runs. If one fails, its seed is the only one counted. */
  shortRuns?: number
  /** The unknown seeds that left too little to check, for each of which a further seed was run. */
  replaced?: readonly number[]
  /** The failing seed that was found first, which with `keepGoing` is the lowest; without one, the lowest unknown one that was not replaced. */
  first: { seed: number; check: string; message: string; fingerprint: string; strategy?: string } | null
  /** After a pass: what occurred in the runs. */
  tested?: {
    /** The cluster sizes of the simulated runs. */
    nodes: readonly number[]
    /** The operations that succeeded in those runs. */
    operations: number
    /** The runs that passed a check of liveness. */
    livenessRuns: number
    faults: readonly string[]
    undeclaredFaults: readonly string[]
    /** Of the message types that were sent or are literals in a protocol's file, those that never arrived. The library sees no file. */
    undeliveredMessages: readonly string[]
    /** Of the timer names that are literals in a protocol's file, those that never fired. */
    unfiredTimers: readonly string[]
    /** If there were no short runs: the faults that they need and that the protocol does not declare. */
    shortRunsNeed?: readonly string[]
  }
}
/** Runs in the calling thread, with no files, workers or native modules. Rejects only for a bad definition or bad options. */
export function testProtocol<S, M extends { type: string }, W extends Workload | 'custom', D = AnyDisk, O extends CustomOperation = AnyOperation>(protocol: Protocol<S, M, W, D, O>, options?: TestOptions): Promise<TestResult>
/** The same, but rejects with seed, check and the shrunk counterexample unless the verdict is `ok`. */
export function assertProtocol<S, M extends { type: string }, W extends Workload | 'custom', D = AnyDisk, O extends CustomOperation = AnyOperation>(protocol: Protocol<S, M, W, D, O>, options?: TestOptions): Promise<void>

/** The result of one check. `sentence` says what was found. */
export interface CheckVerdict {
  check: string
  answer: 'ok' | 'illegal' | 'unknown'
  sentence: string
}
export interface HistoryOptions {
  /** One of `faultline models`. Default: the model that fits the operations. */
  model?: string
  /** Default: the model's usual checks. */
  checks?: readonly string[]
  /** The isolation level for transactions. Default: the strongest that the history can refute. */
  level?: string
  /** How to read the log: a mapping, or the path of a file that `faultline check --save-mapping` wrote. */
  mapping?: HistoryMapping | string
  /** The initial value of every object. */
  initial?: unknown
  /** The most by which the clocks of two clients may differ. */
  clockSkewMs?: number
}
export interface HistoryMapping {
  /** The field that each column holds, such as `{ who: 'process', 'input.op': 'f' }`. */
  map?: Record<string, string>
  /** By column, what its values stand for, such as `{ status: { 200: 'ok', 503: 'info' } }`. */
  values?: Record<string, Record<string, string>>
  order?: 'auto' | 'entries' | 'times'
  numbers?: 'auto' | 'value' | 'text' | 'unquoted'
  /** Regular expressions whose named groups are the columns of a line of text. */
  patterns?: readonly string[]
}
export interface HistoryResult {
  /** Where the answer is unknown because it depends on how the log is read: the mappings that settle it. */
  readings?: { answer: 'ok' | 'illegal' | 'unknown'; options: string; mapping: HistoryMapping }[]
  answer: 'ok' | 'illegal' | 'unknown'
  model: string
  verdicts: CheckVerdict[]
}
/**
 * Checks a history as `faultline check` does: the text of a history file, or an array of Jepsen-style events such as
 * `{ process: 0, type: 'invoke', f: 'write', value: 1 }`. Rejects if the history cannot be read or fits no model.
 */
export function checkHistory(history: string | readonly object[], options?: HistoryOptions): Promise<HistoryResult>

/** Was the data safe, were clients served, and why? Each `text` is the answer in English. */
export interface RunResult {
  data: {
    state: 'lost' | 'wrong' | 'unknown' | 'safe'
    text: string
    /** The ids of the violated safety checks, or else of the undecided ones, or else of those that held. */
    checks: readonly string[]
    /** Whether checks were violated, and the settings guarantee none of them. */
    allowed: boolean
    /** Lower bounds; null if they cannot be measured. */
    lostWrites: number | null
    staleReads: number | null
    lostKeys: readonly string[]
  }
  service: {
    state: 'overloaded' | 'unknown' | 'outage' | 'paused' | 'partial' | 'slow' | 'served'
    text: string
    /** The requests that were answered within `deadlineMs`, after it, and not at all. */
    onTime: number
    slow: number
    unanswered: number
    deadlineMs: number | null
    /** The period that the answer is about, in microseconds since the start. */
    period: { fromUs: number; untilUs: number; isOpen: boolean } | null
    clients: readonly string[]
  }
  why: {
    state: 'unknown' | 'inferred' | 'nothing' | 'no-fault' | 'one' | 'together' | 'either' | 'several'
    text: string
    /** The ids of the faults that the answer blames: `f1` is the first that was injected. */
    faults: readonly string[]
    /** The result of a re-run without each fault. */
    effects: readonly { fault: string; text: string }[]
  }
}

export interface ExperimentResult {
  answer: 'ok' | 'illegal' | 'unknown'
  result: RunResult
  fingerprint: string
  /** `promised` is false for a check that the protocol does not claim to pass. It does not count towards `answer`. */
  verdicts: (CheckVerdict & { promised: boolean })[]
  operations: { ok: number; fail: number; info: number }
  /** From 0 to 1; null if it cannot be measured. */
  availability: number | null
  /** As in `faultline run --json`. */
  disruptions: readonly Disruption[]
}
/** A period in which requests were slow or unanswered. */
export interface Disruption {
  fromUs: number
  untilUs: number
  cause: string
  /** The ids of the faults in `blame`. */
  faults: readonly string[]
  /** With `rerun`, each set of faults reproduces the disruption, and no part of it does. */
  blame: { method: 'rerun' | 'inferred'; sets: readonly (readonly string[])[] }
}
/** Simulates and checks an experiment, given as the parsed JSON of an experiment file. Rejects if it is invalid or not for the simulated driver. */
export function runExperiment(experiment: object): Promise<ExperimentResult>

/** A loopback address. In a template string it is `host:port`. */
export interface Address {
  readonly host: string
  readonly port: number
  toString(): string
}
/** A program and its arguments. It runs in the node's folder, without a shell. */
export type Command = readonly (string | number)[]
/** A transaction step. `r` has null until it is read: then a list in `list-append`, a number in `rw-register`, or null if the key is missing. */
export type Step = [f: 'r' | 'w' | 'append', key: string, value: number | number[] | null]
export type SystemWorkload = 'register' | 'set' | 'list-append' | 'rw-register'
export type SystemSettings = { readonly [name: string]: number | boolean | string }

/** One node of a real system, with the port names `P` and the settings `S`. */
export interface SystemNode<P extends string = string, S = SystemSettings> {
  /** `n1`, `n2`, … */
  readonly name: NodeId
  /** From 0. */
  readonly index: number
  /** The working directory of the node's commands. It survives a kill, and is emptied by a wipe. */
  readonly folder: string
  readonly settings: S
  readonly workload: SystemWorkload
  /** Every node, including this one. */
  readonly all: readonly SystemNode<P, S>[]
  /** Where the node binds, and where clients connect. Network faults do not apply here. */
  readonly listen: Record<P, Address>
  /** Where this node must dial `peer`. `node.addressOf(node)` is what it advertises. Network faults apply here. */
  addressOf(peer: SystemNode<P, S>): Record<P, Address>
  /** Runs a command to its end as part of this node. Rejects unless it exits with 0. */
  exec(command: Command): Promise<void>
  /** Resolves when `connect` to this node has first succeeded. */
  readonly connected: Promise<void>
}

/** An adapter: how to start a real system, and how to use it through a client `C`. */
export interface System<P extends string = string, S = SystemSettings, C = any> {
  readonly name: string
  /** The default number of nodes. */
  readonly nodes: number
  /** A name for each TCP port of a node. */
  readonly ports: readonly P[]
  /** The defaults. An experiment overrides them under `config`. */
  readonly settings?: S
  /** How to install the system. It is shown if a program is missing. */
  readonly install?: string
  /** `per-peer`: nodes need not agree on each other's addresses, which permits network faults on macOS and Windows. */
  readonly addressing?: 'shared' | 'per-peer'
  /** With `leaders`, a client works only while its own node claims to lead, rightly or not. The default is `any`. */
  readonly serves?: 'any' | 'leaders' | ((settings: S) => 'any' | 'leaders')
  /** The checks or isolation levels that decide the exit code. The default is the workload's usual check. */
  promises?(settings: S): string[]
  /** The default is every workload whose operations the adapter has. */
  readonly workloads?: readonly SystemWorkload[]
  /** How long every node must be ready, with one leader, before the final reads. The default is 1000. */
  readonly settleMs?: number
  /** The time limit for the cluster to get ready, and to settle. The default is 60000. */
  readonly startTimeoutMs?: number
  /** Before a node's first start, and again after a wipe. */
  prepare?(node: SystemNode<P, S>): unknown
  /** The node's processes, which must stay in the foreground. They are killed, paused and cut off together. */
  start(node: SystemNode<P, S>): readonly { command: Command; env?: Record<string, string> }[]
  /** One connection to exactly this node, without retries or failover. Repeated until it succeeds. */
  connect(node: SystemNode<P, S>): C | Promise<C>
  close?(client: C): unknown
  /** Once, on n1, when all nodes have connected. Repeated until it succeeds. */
  form?(client: C, node: SystemNode<P, S>): unknown
  /** The node's own opinion; null or an error while it is not ready. Omit it if no node leads. */
  role?(client: C, node: SystemNode<P, S>): Promise<{ leads: boolean; epoch?: number } | null>
  /** True only if the error proves that the operation had no effect. Any other error is an unknown outcome. */
  hadNoEffect?(error: any): boolean
  readonly register?: {
    /** Null if the key was never written. */
    read(client: C, key: string, node: SystemNode<P, S>): Promise<number | null>
    write(client: C, key: string, value: number, node: SystemNode<P, S>): Promise<unknown>
    /** Whether it found `from` and wrote `to`. */
    cas?(client: C, key: string, from: number, to: number, node: SystemNode<P, S>): Promise<boolean>
  }
  readonly set?: {
    add(client: C, key: string, value: number, node: SystemNode<P, S>): Promise<unknown>
    read(client: C, key: string, node: SystemNode<P, S>): Promise<number[]>
  }
  /** Runs the steps in one transaction, and returns them with the values read. */
  txn?(client: C, steps: Step[], node: SystemNode<P, S>): Promise<Step[]>
  /** What an operator does, such as a promotion. An experiment schedules them like faults. */
  readonly actions?: Record<string, (client: C, node: SystemNode<P, S>) => unknown>
}
/** Returns its argument, with the types inferred. Export the result as the default of a file for `faultline run --system`. */
export function defineSystem<const P extends string, S = {}, C = unknown>(system: System<P, S, C>): System<P, S, C>
