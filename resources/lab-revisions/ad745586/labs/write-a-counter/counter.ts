// A replicated counter. So far, each node counts only the increments that it receives from clients.
//
// ctx.id, ctx.nodes, ctx.peers    this node, all nodes, all but this one
// ctx.send(to, message)           to one node or an array of nodes; a message is JSON with a `type`
// ctx.reply(request, value?)      answers a client
// ctx.persist(key, value)         writes JSON to disk; later sends and replies wait until it is durable
// ctx.setTimer(name, ms, maxMs?)  calls onTimer once; replaces a timer of that name
// console.log(…)                  appears among the node's events in a counterexample
//
// Keep everything that changes in the state. The lab chooses the faults and the cluster sizes.
import { defineProtocol } from 'faultline'

// TODO: choose a state that two nodes can merge, and put it into the message.
type State = { sums: Record<string, number> }
type Message = { type: 'Gossip' }

export default defineProtocol<State, Message, 'counter'>({
  name: 'gossip-counter',
  workload: 'counter',
  consistency: 'eventual',

  // Runs at every start. `disk` is a Map of what this node has persisted.
  init(ctx, disk) {
    ctx.setTimer('gossip', 200)
    return { sums: {} }
  },

  // There are several counters, named by `key`. `by` may be negative.
  onRequest(ctx, state, request) {
    const sum = state.sums[request.key] ?? 0
    if (request.f === 'read') return ctx.reply(request, sum)
    state.sums[request.key] = sum + request.by
    ctx.reply(request)
  },

  onTimer(ctx, state) {
    // TODO: send the state to the peers.
    ctx.setTimer('gossip', 200)
  },

  onMessage(ctx, state, message, from) {
    // TODO: merge.
  },
})
