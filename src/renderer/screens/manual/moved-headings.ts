/** Users save links to the manual. For each heading of a release that is gone, this names the section that has its content. */
export const movedHeadings: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'broken-runs.testing-the-correct-protocols': 'campaigns.testing-the-correct-protocols',
    'cli.labs-check': 'cli.labs-grade',
    'disks.erasure-codes': 'experiments.erasure-codes',
    'experiments.example-delay-one-message-and-cut-one-direction-of-a-link': 'experiments.interventions',
    'own-protocols.fix-it': 'own-protocols.2-persist-the-value',
    'own-protocols.start': 'own-protocols.1-one-server',
    'own-protocols.write-a-protocol': 'own-protocols.1-one-server',
    'performance.a-slow-page': 'performance.response-times',
    'performance.against-release-020': 'performance',
    'performance.puzzles': 'labs.puzzles',
    'performance.start-up': 'performance.response-times',
    'performance.theory-pages': 'performance.response-times',
    'readme.an-example': 'readme.break-a-cluster',
    'readme.figures': 'performance',
    'readme.install-run-test': 'readme',
    'readme.what-it-does': 'readme.four-ways-in',
    'verdicts.refused-operator-commands': 'experiments.membership-and-leadership',
  }),
)
