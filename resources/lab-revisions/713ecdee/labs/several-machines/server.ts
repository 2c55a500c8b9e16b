// One server, which keeps a value on its disk.
import { defineProtocol } from 'faultline'

export default defineProtocol<{ x: number | null }, never, 'register'>({
  name: 'server',
  workload: 'register',
  nodes: [1],
  faults: ['crash', 'pause', 'delay'],
  recoveryMs: null,

  init: (_ctx, disk) => ({ x: (disk.get('x') as number | undefined) ?? null }),

  onRequest(ctx, state, request) {
    if (request.f !== 'write') return ctx.reply(request, state.x)
    state.x = request.value
    ctx.persist('x', state.x)
    ctx.reply(request)
  },

  view: ({ x }) => ({ role: 'server', x: x ?? '–' }),
})
