import type { ManualPage } from '../../stores/library/manual/manual-page.ts'

export const firstPage = 'getting-started'

/** The pages of each chapter, in the order of docs/README.md. Titles are `manual.part.<name>` and `manual.chapter.<name>`. */
const parts = {
  use: {
    start: [firstPage, 'install'],
    learn: ['board', 'workbench', 'results', 'workbench-details'],
    compare: ['comparing', 'reports'],
    course: ['teaching', 'making-labs', 'homework', 'grading'],
    release: ['readme', 'compatibility', 'changelog', 'contents'],
  },
  reference: {
    builtIn: [
      'reference-protocols',
      'reference-faults',
      'reference-metrics',
      'reference-commands',
      'reference-presets',
      'reference-labs',
      'verdicts',
      'metrics',
      'json',
      'limits',
    ],
  },
  own: {
    experiments: ['experiments', 'sites', 'disks', 'campaigns', 'cli', 'labs', 'broken-runs'],
    protocols: ['own-protocols', 'code-board', 'own-protocols-api', 'faultline-d', 'maelstrom'],
    systems: ['systems', 'systems-api', 'etcd', 'histories'],
  },
}

export interface Part {
  readonly name: string
  readonly chapters: readonly { readonly name: string; readonly pages: readonly ManualPage[] }[]
}

export function partsOf(pages: readonly ManualPage[]): Part[] {
  return Object.entries(parts).map(([part, chapters]) => ({
    name: part,
    chapters: Object.entries<string[]>(chapters).map(([chapter, names]) => ({
      name: chapter,
      pages: names.flatMap((name) => pages.filter((page) => page.name === name)),
    })),
  }))
}
