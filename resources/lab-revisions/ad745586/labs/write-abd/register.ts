// An ABD register. So far, each node answers from its own replica.
//
// ctx.id, ctx.nodes, ctx.peers    this node, all nodes, all but this one
// ctx.send(to, message)           to one node or an array of nodes; a message is JSON with a `type`
// ctx.reply(request, value?)      answers a client
// ctx.persist(key, value)         writes JSON to disk; later sends and replies wait until it is durable
// ctx.setTimer(name, ms, maxMs?)  calls onTimer once; replaces a timer of that name
// console.log(…)                  appears among the node's events in a counterexample
//
// Keep everything that changes in the state. The lab chooses the faults and the cluster sizes.
import { defineProtocol, type NodeId, type Request } from 'faultline'

/** A value with its timestamp (time, writer). */
type Version = { time: number; writer: string; value: number | null }
/** `id` names the operation that a message belongs to. */
type Message =
  | { type: 'Query'; id: string }
  | { type: 'Have'; id: string; version: Version }
  | { type: 'Store'; id: string; version: Version }
  | { type: 'Stored'; id: string }
/** An operation that this node coordinates. */
type Operation = { request: Request<'register'>; awaits: 'Have' | 'Stored'; heard: NodeId[]; best: Version }
type State = { version: Version; operations: Map<string, Operation> }

const initial: Version = { time: 0, writer: '', value: null }

export default defineProtocol<State, Message, 'register'>({
  name: 'abd-register',
  workload: 'register',

  // Runs at every start. `disk` is a Map of what this node has persisted.
  init(ctx, disk) {
    return { version: initial, operations: new Map() }
  },

  onRequest(ctx, state, request) {
    // Unique, also when a client retries and after a restart.
    const id = `${ctx.id}/${request.client}/${request.seq}/${ctx.now}`
    // TODO: replace these lines. Record the operation, and send a Query to all nodes, including this one.
    if (request.f === 'read') return ctx.reply(request, state.version.value)
    state.version = { time: state.version.time + 1, writer: id, value: request.value }
    ctx.reply(request)
  },

  onMessage(ctx, state, message, from) {
    // TODO, as a replica: answer a Query with Have, and a Store with Stored.
    // TODO, as the coordinator: send Store after a majority of Have, and reply after a majority of Stored.
  },

  view: ({ version }) => ({ time: version.time, value: version.value }),
})
