/** A client for the JSON gateway of one etcd member. It sends each request once and never throws. */
import * as http from 'node:http'
import * as https from 'node:https'
import type { EtcdCluster } from '../../../../contract/launch.ts'
import type { Json } from '../../../../core/base/json.ts'

export interface GatewayOptions extends Pick<EtcdCluster, 'credentials' | 'certificates'> {
  readonly timeoutMs?: number
}

export type JsonObject = { readonly [name: string]: Json | undefined }

export interface GatewayError {
  readonly kind: 'error'
  /** `connect`: nothing was sent. `authenticate`: only the credentials were sent. `request`: etcd may have received it. */
  readonly stage: 'connect' | 'authenticate' | 'request'
  readonly message: string
  /** A known limitation of the gateway that the response indicates. */
  readonly cause?: 'no-gateway' | 'common-name' | undefined
}

export type GatewayResult = { readonly kind: 'response'; readonly body: JsonObject } | GatewayError

/** Longer than the 7 s after which etcd itself gives up with its default timing. */
const defaultTimeoutMs = 10_000
const responseLengthMax = 1 << 20
const messageLengthMax = 200
const staleToken = /invalid auth token|revision of auth store is old/

export class Gateway {
  readonly endpoint: string
  readonly #options: GatewayOptions
  readonly #transport: typeof http | typeof https
  readonly #agent: http.Agent
  #login: Promise<GatewayResult> | null = null
  #isClosed = false

  /** `endpoint` is an origin, such as `http://127.0.0.1:20001`. */
  constructor(endpoint: string, options: GatewayOptions = {}) {
    this.endpoint = endpoint
    this.#options = options
    this.#transport = endpoint.startsWith('https:') ? https : http
    this.#agent = new this.#transport.Agent({ keepAlive: true, ...options.certificates })
  }

  /** Posts to `/v3/METHOD`. After an expired token, the next call authenticates again. */
  async call(method: string, body: Json): Promise<GatewayResult> {
    const { credentials } = this.#options
    if (credentials === undefined) return this.#post(method, body, {})
    const pendingLogin = (this.#login ??= this.#post('auth/authenticate', { ...credentials }, {}))
    const login = await pendingLogin
    const token = login.kind === 'response' ? login.body['token'] : undefined
    const result =
      typeof token === 'string' && /^[!-~]+$/.test(token)
        ? await this.#post(method, body, { authorization: token })
        : loginError(login)
    const needsLogin =
      result.kind === 'error' && (result.stage !== 'request' || staleToken.test(result.message))
    if (needsLogin && this.#login === pendingLogin) this.#login = null
    return result
  }

  /** Aborts the calls in flight and refuses later ones. */
  close(): void {
    this.#isClosed = true
    this.#agent.destroy()
  }

  #post(method: string, body: Json, headers: http.OutgoingHttpHeaders): Promise<GatewayResult> {
    if (this.#isClosed) return Promise.resolve({ kind: 'error', stage: 'connect', message: 'client closed' })
    return new Promise((resolve) => {
      const { timeoutMs = defaultTimeoutMs } = this.#options
      let stage: GatewayError['stage'] = 'connect'
      const settle = (result: GatewayResult): void => {
        clearTimeout(timer)
        resolve(result)
      }
      const fail = (message: string): void => {
        settle({ kind: 'error', stage, message: oneLine(message) })
        request.destroy()
      }
      const timer = setTimeout(() => fail(`no response in ${timeoutMs / 1000} s`), timeoutMs)
      const request = this.#transport.request(`${this.endpoint}/v3/${method}`, {
        method: 'POST',
        agent: this.#agent,
        headers: { 'content-type': 'application/json', ...headers },
      })
      request.on('socket', (socket) => {
        if (request.reusedSocket) stage = 'request'
        else socket.once(this.#transport === https ? 'secureConnect' : 'connect', () => (stage = 'request'))
      })
      request.on('error', (error) => fail(errorText(error)))
      request.on('response', (response) => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (chunk: string) => {
          text += chunk
          if (text.length > responseLengthMax) fail('response longer than 1 MB')
        })
        response.on('error', (error) => fail(errorText(error)))
        response.on('end', () => settle(resultOf(response.statusCode, text)))
      })
      request.end(JSON.stringify(body))
    })
  }
}

/** The value if it is an object, else an empty one: the gateway omits empty fields. */
export function objectOf(value: Json | undefined): JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : {}
}

/**
 * Parses an HTTP response. Success requires etcd's `header` field, so that a 200 from some other server is not
 * accepted.
 */
function resultOf(status: number | undefined, text: string): GatewayResult {
  const body = parseObject(text)
  if (status === 200 && body['header'] !== undefined) return { kind: 'response', body }
  const { message } = body
  return {
    kind: 'error',
    stage: 'request',
    ...(status === 404 && { cause: 'no-gateway' }),
    ...(status === 400 && text.startsWith('CommonName of client') && { cause: 'common-name' }),
    message: oneLine(
      typeof message === 'string' ? message : `not an etcd v3 response: HTTP ${status} ${text}`,
    ),
  }
}

function parseObject(text: string): JsonObject {
  try {
    return objectOf(JSON.parse(text) as Json)
  } catch {
    return {}
  }
}

/**
 * Converts a failed login to an error. Only known etcd messages are passed on, because another server might echo the
 * request with the password.
 */
function loginError(login: GatewayResult): GatewayError {
  if (login.kind === 'error' && login.stage === 'connect') return login
  const isSafe =
    login.kind === 'error' && /^(etcdserver: [\w ,]+|no response in .*|connection reset)$/.test(login.message)
  return {
    kind: 'error',
    stage: 'authenticate',
    ...(login.kind === 'error' && login.cause !== undefined && { cause: login.cause }),
    message: isSafe ? login.message : 'no token in the response',
  }
}

function errorText({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'ECONNREFUSED') return 'connection refused'
  if (code === 'ECONNRESET' || code === 'EPIPE') return 'connection reset'
  // OpenSSL wraps its reason in codes and paths, and Node adds advice about its own flags.
  const reason = /SSL routines:\w*:([^:]+)/.exec(message)?.[1] ?? message.split('; if the root CA')[0]!
  return reason === '' ? String(code) : reason
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim().slice(0, messageLengthMax)
}
