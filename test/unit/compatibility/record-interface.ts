/** Prints the `interface.json` of a release: `node test/unit/compatibility/record-interface.ts CHECKOUT`. */
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { unpackReleases } from '../released-files.ts'
import { observe, type Checkout } from './interface-probe.ts'

const { path } = temporaryFolder()
unpackReleases(path)
process.env.FAULTLINE_DATA = join(path, 'new-data')
const checkout = {}
for (const file of ['cli/command-line.ts', 'host/host.ts', 'contract/channels.ts'])
  Object.assign(checkout, await import(pathToFileURL(resolve(process.argv[2]!, 'src', file)).href))
const seen = Object.entries(await observe(checkout as Checkout, path))
console.log(
  `{\n${seen.map((entry) => `  ${entry.map((part) => JSON.stringify(part)).join(': ')}`).join(',\n')}\n}`,
)
