// One value on a primary and two read replicas, behind a load balancer. Replication is asynchronous.
import { defineProtocol, type Context, type NodeId, type Request } from 'faultline'

type Operation = Request<'register'>
type Stored = { version: number; value: number | null }
/** A read that only a replica with at least this version may answer. */
type Read = { type: 'Read'; request: Operation; version: number }
type Message =
  | Read
  | { type: 'Forward'; request: Operation }
  | { type: 'Write'; request: Operation; value: number }
  | { type: 'Replicate'; stored: Stored }
  | { type: 'Result'; request: Operation; stored: Stored }
/** `version` is the highest that the client has written or read. */
type Session = { version: number; readCount: number; line: string }
type State = { id: NodeId; stored: Stored; waiting: Read[]; sessions: Map<string, Session> }
type Ctx = Context<Message>

const [balancer, primary, ...replicas] = ['n1', 'n2', 'n3', 'n4']

function route(ctx: Ctx, { sessions }: State, request: Operation) {
  const session = sessions.get(request.client) ?? { version: 0, readCount: 0, line: '' }
  sessions.set(request.client, session)
  if (request.f === 'write') return ctx.send(primary, { type: 'Write', request, value: request.value })
  const turn = Number(request.client.slice(1)) + (ctx.config.sticky ? 0 : session.readCount++)
  const version = ctx.config.versions ? session.version : 0
  ctx.send(replicas[turn % replicas.length]!, { type: 'Read', request, version })
}

function apply(ctx: Ctx, state: State, stored: Stored) {
  if (stored.version <= state.stored.version) return
  state.stored = stored
  console.log(`x = ${stored.value}`)
}

function answerReads(ctx: Ctx, state: State) {
  const { stored, waiting } = state
  for (const { request, version } of waiting)
    if (version <= stored.version) ctx.send(balancer, { type: 'Result', request, stored })
  state.waiting = waiting.filter(({ version }) => version > stored.version)
}

export default defineProtocol<State, Message, 'register'>({
  name: 'read-replicas',
  workload: 'register',
  nodes: [4],
  faults: ['delay'],
  recoveryMs: null,
  // sticky: each client always reads the same replica. versions: a read waits for the version of its session.
  config: { sticky: 0, versions: 0 },

  init: (ctx) => ({ id: ctx.id, stored: { version: 0, value: null }, waiting: [], sessions: new Map() }),

  onRequest(ctx, state, request) {
    if (ctx.id === balancer) route(ctx, state, request)
    else ctx.send(balancer, { type: 'Forward', request })
  },

  onMessage(ctx, state, message, from) {
    if (message.type === 'Forward') return route(ctx, state, message.request)
    if (message.type === 'Write') {
      apply(ctx, state, { version: state.stored.version + 1, value: message.value })
      ctx.send(replicas, { type: 'Replicate', stored: state.stored })
      return ctx.send(balancer, { type: 'Result', request: message.request, stored: state.stored })
    }
    if (message.type === 'Result') {
      const { request, stored } = message
      const session = state.sessions.get(request.client)!
      session.version = Math.max(session.version, stored.version)
      if (request.f === 'write') return ctx.reply(request)
      session.line = `${session.line} ${stored.value}`.trim().split(' ').slice(-4).join(' ')
      console.log(`${request.client} ← ${stored.value} (${from})`)
      return ctx.reply(request, stored.value)
    }
    if (message.type === 'Read') state.waiting.push(message)
    else apply(ctx, state, message.stored)
    answerReads(ctx, state)
  },

  // The load balancer shows the values that each client has read, and a server its own.
  view: ({ id, stored, sessions }) =>
    id === balancer
      ? {
          role: 'load balancer',
          ...Object.fromEntries([...sessions].map(([client, { line }]) => [`${client} ←`, line])),
        }
      : { role: id === primary ? 'primary' : 'replica', x: stored.value ?? '–' },
})
