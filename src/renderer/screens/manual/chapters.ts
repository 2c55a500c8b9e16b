import type { ManualPage } from '../../stores/library/manual/manual-page.ts'

export const firstPage = 'getting-started'

/** The title of each is `manual.chapter.<name>`. A page that is not listed ends the last chapter. */
const chapters = {
  start: [firstPage, 'readme', 'install'],
  experiments: [
    'experiments',
    'metrics',
    'verdicts',
    'broken-runs',
    'campaigns',
    'sites',
    'disks',
    'outages',
    'theory',
  ],
  systems: [
    'own-protocols',
    'own-protocols-api',
    'faultline-d',
    'histories',
    'systems',
    'systems-api',
    'maelstrom',
    'etcd',
  ],
  teaching: ['teaching', 'labs', 'grading'],
  reference: ['cli', 'limits', 'detection', 'performance', 'compatibility', 'released-names', 'changelog'],
}

export function chaptersOf(pages: readonly ManualPage[]): { name: string; pages: ManualPage[] }[] {
  const listed = Object.values(chapters).flat()
  const others = pages.filter(({ name }) => !listed.includes(name))
  return Object.entries(chapters).map(([name, names], index, all) => ({
    name,
    pages: [
      ...names.flatMap((pageName) => pages.filter((page) => page.name === pageName)),
      ...(index === all.length - 1 ? others : []),
    ],
  }))
}
