// A key-value store on Raft. Follow figure 2 of the paper. So far, no node becomes leader, so every request is rejected.
//
// ctx.id, ctx.nodes, ctx.peers    this node, all nodes, all but this one
// ctx.send(to, message)           to one node or an array of nodes; a message is JSON with a `type`
// ctx.reply(request, value?)      answers a client
// ctx.reject(request, leader?)    refuses a request; the client tries `leader`, or else the next node
// ctx.persist(key, value)         writes JSON to disk; later sends and replies wait until it is durable
// ctx.setTimer(name, ms, maxMs?)  calls onTimer once; replaces a timer of that name
// console.log(…)                  appears among the node's events in a counterexample
//
// Keep everything that changes in the state. The lab chooses the faults and the cluster sizes.
import { defineProtocol, type Context, type Json, type NodeId, type Request } from 'faultline'

/** An entry without a request is a no-op. */
type Entry = { term: number; request: Request<'kv'> | null }
type Message = { term: number } & (
  | { type: 'RequestVote'; lastLogIndex: number; lastLogTerm: number }
  | { type: 'Vote' }
  | { type: 'AppendEntries'; prevLogIndex: number; prevLogTerm: number; entries: Entry[]; leaderCommit: number }
  // `index`: up to here, the follower's log is known to match the leader's.
  | { type: 'Appended'; success: boolean; index: number }
)
type State = {
  role: 'follower' | 'candidate' | 'leader'
  term: number
  votedFor: NodeId | null
  leader: NodeId | null
  /** log[0] is a sentinel, so indexes start at 1 as in the paper. */
  log: Entry[]
  commitIndex: number
  votes: Set<NodeId>
  followers: Map<NodeId, { nextIndex: number; matchIndex: number }>
  store: Map<string, number>
  /** The latest applied request of each client. */
  sessions: Map<string, { seq: number; result: Json }>
}
type Ctx = Context<Message>

function initialState(): State {
  return {
    role: 'follower',
    term: 0,
    votedFor: null,
    leader: null,
    log: [{ term: 0, request: null }],
    commitIndex: 0,
    votes: new Set(),
    followers: new Map(),
    store: new Map(),
    sessions: new Map(),
  }
}

function resetElectionTimer(ctx: Ctx) {
  ctx.setTimer('election', 150, 300)
}

/** The state machine. Returns the reply to the request. */
function execute({ store }: State, request: Request<'kv'>): Json {
  if (request.f === 'read') return store.get(request.key) ?? null
  if (request.f === 'cas' && store.get(request.key) !== request.from) return false
  store.set(request.key, request.f === 'cas' ? request.to : request.value)
  return request.f === 'cas' ? true : null
}

function becomeLeader(ctx: Ctx, state: State) {
  state.role = 'leader'
  // Election Safety: the test fails if a term has two leaders.
  ctx.agree(`leader of term ${state.term}`, ctx.id)
  // TODO 1: initialize `followers`, append a no-op, and send AppendEntries now and every 40 ms.
}

function commitUpTo(ctx: Ctx, state: State, index: number) {
  while (state.commitIndex < index) {
    const { term, request } = state.log[++state.commitIndex]!
    // State Machine Safety: the test fails if two nodes commit different entries at one index.
    ctx.agree(`term of committed entry ${state.commitIndex}`, term)
    if (request === null) continue
    // TODO 3: a client may send a request again, with the same `client` and `seq`. Execute it only once.
    const result = execute(state, request)
    if (state.role === 'leader') ctx.reply(request, result)
  }
}

export default defineProtocol<State, Message, 'kv'>({
  name: 'my-raft',
  workload: 'kv',
  deduplicates: true,

  // Runs at every start. `disk` is a Map of what this node has persisted; persisting `undefined` deletes a key.
  init(ctx, disk) {
    resetElectionTimer(ctx)
    // TODO 3: persist the term, the vote and the log whenever they change, and restore them here.
    return initialState()
  },

  onRequest(ctx, state, request) {
    if (state.role !== 'leader') return ctx.reject(request, state.leader)
    // TODO 1: append the request to the log, and replicate it.
  },

  onTimer(ctx, state, name) {
    // TODO 1: start an election, or send heartbeats.
  },

  onMessage(ctx, state, message, from) {
    // TODO 1: adopt a higher term, grant and count votes, append entries, and commit what a majority has.
    // TODO 2: step down on a higher term, ignore a lower one, compare logs before voting, and repair logs that differ.
  },

  // The lab checks the rules of figure 2 on these fields, so keep them.
  view: ({ role, term, votedFor, log, commitIndex }) => ({
    role,
    term,
    votedFor,
    lastLogIndex: log.length - 1,
    lastLogTerm: log.at(-1)!.term,
    commitIndex,
    commitTerm: log[commitIndex]?.term ?? 0,
  }),
})
