/** Prints the `interface.json` of a release: `node test/integration/compatibility/record-interface.ts CHECKOUT`. */
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as HostModule from '../../../src/host/host.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { unpackReleases } from '../../unit/released-files.ts'
import { observe, type Checkout } from './interface-probe.ts'

const { path } = temporaryFolder()
unpackReleases(path)
process.env.FAULTLINE_DATA = join(path, 'new-data')
const load = (file: string) => import(pathToFileURL(resolve(process.argv[2]!, 'src', file)).href)
const { runCommandLine } = (await load('cli/command-line.ts')) as Checkout
const { channels } = (await load('contract/channels.ts')) as Checkout
const { createHost } = (await load('host/host.ts')) as typeof HostModule
let host: HostModule.Host | undefined
const start: Checkout['start'] = async (dataFolder) => {
  const { request } = (host = await createHost({ dataFolder, shell: 'browser' }))
  return (route, ...parameters) => request(route, parameters)
}
const seen = Object.entries(await observe({ runCommandLine, channels, start }, path))
await host?.close()
console.log(
  `{\n${seen.map((entry) => `  ${entry.map((part) => JSON.stringify(part)).join(': ')}`).join(',\n')}\n}`,
)
