import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { reservePorts } from '../src/tools/systems/drivers/network/ports.ts'

/**
 * A private redis-server. Its port is outside the kernel's ephemeral range, so no other socket takes it while the
 * server is down.
 */
export class RealRedis {
  readonly address: string
  readonly #program: string
  readonly #args: readonly string[]
  #server: ChildProcess | null = null
  #end: (signal: NodeJS.Signals) => Promise<void> = async () => undefined

  private constructor(program: string, port: number, folder: string, args: readonly string[]) {
    this.address = `redis://127.0.0.1:${port}/0`
    this.#program = program
    const locationFlags = ['--bind', '127.0.0.1', '--port', String(port), '--dir', folder]
    this.#args = [...locationFlags, '--save', '', ...args]
  }

  static async start(program: string, folder: string, ...args: readonly string[]): Promise<RealRedis> {
    const [port] = (await reservePorts(1)).ports
    const redis = new RealRedis(program, port!, folder, args)
    await redis.start()
    return redis
  }

  /** Starts the server, or restarts it after `kill`. */
  async start(): Promise<void> {
    const server = spawn(this.#program, this.#args, { stdio: ['ignore', 'pipe', 'inherit'] })
    this.#server = server
    const exited = once(server, 'exit')
    this.#end = async (signal) => {
      server.kill(signal)
      await exited
    }
    let log = ''
    await new Promise<void>((resolve, reject) => {
      server.stdout.on('data', (text) => {
        log += String(text)
        if (log.includes('Ready to accept')) resolve()
      })
      server.once('close', () => reject(new Error(`redis-server did not start:\n${log}`)))
    })
  }

  /** Stops replying without closing any connection, like a host that has gone to sleep. */
  suspend(): void {
    this.#server?.kill('SIGSTOP')
  }

  resume(): void {
    this.#server?.kill('SIGCONT')
  }

  /** Kills the server with SIGKILL, as a power cut would. */
  kill(): Promise<void> {
    return this.#end('SIGKILL')
  }
}
