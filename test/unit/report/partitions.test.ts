import { expect, test } from 'vitest'
import { renderPartitions } from '../../../src/core/report/topology.ts'
import { injected } from '../../injected.ts'
import { sampleDocument } from './sample-document.ts'

test('A report draws each period of a partition with its stopped nodes and what each side has', () => {
  const document = sampleDocument()
  expect(renderPartitions(document, 'en')).toBe('')
  const partition = {
    ...injected({ kind: 'partition', shape: 'isolate', target: 'n3' }, ['n3'], [['n3'], ['n1', 'n2']]),
    fault: 'f2',
    timeUs: 200_000,
  }
  const html = renderPartitions({ ...document, story: document.story.toSpliced(3, 0, partition) }, 'en')
  expect([...html.matchAll(/aria-label="(.*?)".*?<figcaption>(.*?)</g)].map(([, ...texts]) => texts)).toEqual(
    [
      ['n1 n2: 1 of 2 needed; n3: 1 of 2 needed', '0.200 to 0.300 s · n2 crashed'],
      ['n1 n2: 2 of 2 needed; n3: 1 of 2 needed', '0.300 to 0.500 s'],
    ],
  )
})
