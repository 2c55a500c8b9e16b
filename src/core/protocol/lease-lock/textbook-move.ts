import type { TextbookMove } from '../_parts/textbook-move.ts'

/** Kleppmann's paused holder. The other worker gets a job, so that it takes the lock when the lease ends. */
export const pausedHolder: TextbookMove = {
  moment: 'lockGranted',
  actions({ nodes: [server] }) {
    const isFirst = server?.view?.log.some(({ text }) => text.startsWith('n3.'))
    const [holder, other] = isFirst ? ['n3', 'n4'] : ['n4', 'n3']
    return [
      { fault: { kind: 'pause', target: holder }, forMs: 1000 },
      { request: { f: 'increment', key: 'k1', by: 1 }, to: other },
    ]
  },
}
