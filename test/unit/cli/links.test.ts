import { afterEach, expect, test, vi } from 'vitest'
import { loadExperiment } from '../../../src/cli/run/experiment-source.ts'
import { addresses } from '../../../src/platform/node/shipped.ts'
import { linkOf } from '../../../src/host/experiments/experiment-link.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

afterEach(() => void vi.unstubAllEnvs())

test.each([
  [undefined, 'faultline:'],
  ['', 'faultline:'],
  ['https://Course.test/lab/', 'https://course.test/lab/'],
])('with FAULTLINE_WEB_URL=%s links begin with %s', (value, prefix) => {
  vi.stubEnv('FAULTLINE_WEB_URL', value)
  expect(addresses.page).toBe(prefix)
})

test.each(['course.test', 'ftp://course.test/', 'https://course.test/#top', 'https://['])(
  'FAULTLINE_WEB_URL=%s is rejected',
  (value) => {
    vi.stubEnv('FAULTLINE_WEB_URL', value)
    expect(() => addresses.page).toThrow(`FAULTLINE_WEB_URL is "${value}", expected an http or https URL`)
  },
)

// Version 0.1.0 generated links with the last prefix.
test.each(['faultline:', 'https://course.test/lab/', 'https://faultline.example/'])(
  'a link that begins with %s opens, although it is too long for a file name',
  async (prefix) => {
    const experiment = validExperiment({ name: 'shared', protocol: 'raft', nodes: 3, seed: 7 })
    const link = `${prefix}#at=1.500&x=${linkOf(experiment)}`
    expect(link.length).toBeGreaterThan(255)
    expect(await loadExperiment(link, [])).toEqual(experiment)
  },
)
