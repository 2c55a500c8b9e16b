// A transactional outbox. n1 takes orders, and the other nodes are warehouses that ship them.
// n1 commits an order and its outbox row in one write, and sends the row until the warehouse acknowledges it.
import { defineProtocol, type Context, type NodeId, type Specification } from 'faultline'

type Operation = { f: 'order' } | { f: 'count' }
type Message = { type: 'Ship' | 'Shipped'; order: number }
type Row = { order: number; to: NodeId }
// Orders are numbered from 1. A warehouse has only `shipped`.
type Disk = { orders: number; outbox: Row[]; shipped: number[] }

// What the clients may observe, as a single server would answer them.
const specification: Specification<Operation, { orders: number }> = {
  init: () => ({ orders: 0 }),
  operations: {
    order: { apply: (shop) => ++shop.orders },
    count: { readOnly: true, apply: (shop) => shop.orders },
  },
}

const publish = (ctx: Context<Message, Disk>, { order, to }: Row) => ctx.send(to, { type: 'Ship', order })
const allShipped = (disks: { readonly [id: NodeId]: Disk }) => Object.values(disks).flatMap(({ shipped }) => shipped)

export default defineProtocol<null, Message, 'custom', Disk, Operation>({
  name: 'outbox',
  workload: 'custom',
  specification,
  nodes: [3],
  tolerates: 'none',
  disk: { orders: 0, outbox: [], shipped: [] },
  mutants: {
    'publishes-before-commit': 'An order is sent to its warehouse before it is durable.',
    'no-relay-after-restart': 'After a restart, the outbox is sent again only once a new order arrives.',
    'acknowledges-earlier-rows': 'An acknowledgement also clears the earlier rows for that warehouse.',
    'no-deduplication': 'A warehouse ships an order whenever it is asked to.',
  },

  init(ctx) {
    if (ctx.disk.outbox.length > 0 && ctx.mutant !== 'no-relay-after-restart') ctx.setTimer('relay', 100)
    return null
  },

  onRequest(ctx, _, request) {
    if (ctx.id !== 'n1') return ctx.reject(request, 'n1')
    if (request.f === 'count') return ctx.reply(request, ctx.disk.orders)
    const order = ctx.disk.orders + 1
    const row = { order, to: ctx.peers[order % ctx.peers.length]! }
    if (ctx.mutant === 'publishes-before-commit') publish(ctx, row)
    // The writes of one handler are atomic, and what is sent after them waits until they are durable.
    ctx.persist('orders', order)
    ctx.persist('outbox', [...ctx.disk.outbox, row])
    if (ctx.mutant !== 'publishes-before-commit') publish(ctx, row)
    ctx.reply(request, order)
    ctx.setTimer('relay', 100)
  },

  onTimer(ctx) {
    for (const row of ctx.disk.outbox) publish(ctx, row)
    if (ctx.disk.outbox.length > 0) ctx.setTimer('relay', 100)
  },

  onMessage(ctx, _, { type, order }, from) {
    const { outbox, shipped } = ctx.disk
    if (type === 'Ship') {
      if (!shipped.includes(order) || ctx.mutant === 'no-deduplication') ctx.persist('shipped', [...shipped, order])
      return ctx.send(from, { type: 'Shipped', order })
    }
    const isDone = (row: Row) =>
      ctx.mutant === 'acknowledges-earlier-rows' ? row.to === from && row.order <= order : row.order === order
    if (outbox.some(isDone)) ctx.persist('outbox', outbox.filter((row) => !isDone(row)))
  },

  view: (_, { orders, outbox, shipped }) => ({ orders, waiting: outbox.length, shipped: shipped.length }),

  // These must hold after every step.
  invariants: {
    'only an accepted order is shipped': (_views, _logs, disks) => allShipped(disks).every((order) => order <= disks.n1!.orders),
    'no order is shipped twice': (_views, _logs, disks) => new Set(allShipped(disks)).size === allShipped(disks).length,
  },
  // This must hold once the faults and the requests have ended.
  eventually: {
    'every accepted order has been shipped': (_views, _logs, disks) => allShipped(disks).length >= disks.n1!.orders,
  },
})
