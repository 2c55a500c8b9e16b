/**
 * The options of `run --endpoints`, which runs an etcd experiment against the user's cluster. Credentials go into the
 * launch options only, not the experiment.
 */
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import type { EtcdCluster, EtcdLaunch } from '../../../contract/launch.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import type { Language } from '../../../core/text/language.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { validExperiment } from '../../../host/experiments/experiment-text.ts'
import type { Experiment } from '../../../cli/run/experiment-source.ts'
import { warn } from '../../../cli/output/notice.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'

export interface EndpointOptions {
  readonly endpoints?: string | undefined
  readonly user?: string | undefined
  readonly language: Language
}

/** Returns null without `--endpoints`. */
export function adaptToEndpoints(
  original: Experiment,
  options: EndpointOptions,
  terminal: Terminal,
): { readonly experiment: Experiment; readonly launch: EtcdLaunch } | null {
  if (options.endpoints === undefined) {
    if (options.user !== undefined) throw new UserError(textFor('etcd.userNeedsEndpoints'))
    return null
  }
  if (original.protocol !== 'etcd')
    throw new UserError(textFor('etcd.endpointsNeedEtcd', { protocol: original.protocol }))
  const warnUser = (sentence: CatalogueText): void => warn(terminal, sentence, options.language)
  const endpoints = parseEndpoints(options.endpoints)
  const prefix = `faultline/${randomUUID()}/`
  const cluster: EtcdCluster = {
    endpoints,
    prefix,
    credentials: credentialsOf(options.user),
    certificates: endpoints.some((endpoint) => endpoint.startsWith('https:'))
      ? readCertificates()
      : undefined,
    onStatusRefused: () => warnUser(textFor('etcd.statusNeedsRoot')),
    onKeysLeft: (problem) => warnUser(textFor('etcd.cleanupFailed', { problem, prefix })),
  }
  const { read, ...memberSettings } = original.config
  const hasFaults = original.faults.length > 0 || original.storm !== null
  const { budget: _budget, ...unbudgeted } = original
  const experiment = validExperiment({
    ...unbudgeted,
    // The preset's name refers to its faults, which are removed here.
    name: hasFaults ? 'etcd without faults' : original.name,
    nodes: endpoints.length,
    config: read === undefined ? {} : { read },
    faults: [],
    storm: null,
    launched: endpoints.join(','),
  })
  if (hasFaults) warnUser(textFor('etcd.faultsLeftOut'))
  const ignored = Object.keys(memberSettings).join(', ')
  if (ignored !== '') warnUser(textFor('etcd.settingsIgnored', { settings: ignored }))
  warnUser(textFor('etcd.keyPrefix', { prefix }))
  return { experiment, launch: { system: 'etcd', cluster } }
}

/**
 * Parses a comma-separated list of URLs. Errors identify an endpoint by position, because its text may contain a
 * password.
 */
function parseEndpoints(list: string): string[] {
  if (list.includes('@')) throw new UserError(problemAt('--endpoints', textFor('etcd.credentialsInEndpoint')))
  return list.split(',').map((item, index) => {
    const text = item.includes('://') ? item.trim() : `http://${item.trim()}`
    const url = URL.canParse(text) ? new URL(text) : null
    if (
      url === null ||
      !/^https?:$/.test(url.protocol) ||
      url.href !== `${url.origin}/` ||
      !/:\d+\/?$/.test(text)
    )
      throw new UserError(problemAt('--endpoints', textFor('etcd.invalidEndpoint', { index: index + 1 })))
    return url.origin
  })
}

/** Reads the credentials from `--user` or from the environment variables that etcdctl uses. */
function credentialsOf(option: string | undefined): EtcdCluster['credentials'] {
  const user = option ?? readEnv('ETCDCTL_USER')
  if (user === undefined) return undefined
  const [name = '', ...rest] = user.split(':')
  const password = rest.length > 0 ? rest.join(':') : readEnv('ETCDCTL_PASSWORD')
  if (password === undefined) throw new UserError(textFor('etcd.missingPassword'))
  return { name, password }
}

function readCertificates(): EtcdCluster['certificates'] {
  const files = {
    ca: readFileFromEnv('ETCDCTL_CACERT'),
    cert: readFileFromEnv('ETCDCTL_CERT'),
    key: readFileFromEnv('ETCDCTL_KEY'),
  }
  try {
    createSecureContext(files)
  } catch (error) {
    throw new UserError(textFor('etcd.invalidCertificate', { reason: reasonOf(error) }))
  }
  return files
}

function readFileFromEnv(name: string): string | undefined {
  const path = readEnv(name)
  try {
    return path === undefined ? undefined : readFileSync(path, 'utf8')
  } catch (error) {
    // The message omits the value, which may be the key itself instead of its path.
    throw new UserError(
      textFor('process.unreadableFile', { name, code: String((error as NodeJS.ErrnoException).code) }),
    )
  }
}

function readEnv(name: string): string | undefined {
  return process.env[name] === '' ? undefined : process.env[name]
}
