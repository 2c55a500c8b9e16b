/** Prints the `responses.json.gz` of a release: `node test/integration/compatibility/record-responses.ts CHECKOUT`. */
import { resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { responseTypesOf } from './response-types.ts'

const types = responseTypesOf(resolve(process.argv[2]!, 'src/contract/channels.ts'))
process.stdout.write(gzipSync(JSON.stringify(types)))
