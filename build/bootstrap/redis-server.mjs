import { ensureServerProgram } from './server-program.mjs'

/** A real Redis, for campaigns across machines and the Sentinel template. */
export function ensureRedisServer() {
  return ensureServerProgram({
    program: 'redis-server',
    debianPackages: ['redis-server', 'redis-sentinel'],
    folder: 'redis',
  })
}
