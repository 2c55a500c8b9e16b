/** Users save links to the manual. For each heading of a release that is gone, this names the section that has its content. */
export const movedHeadings: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'disks.erasure-codes': 'experiments.erasure-codes',
    'own-protocols.start': 'own-protocols.1-one-server',
    'own-protocols.write-a-protocol': 'own-protocols.1-one-server',
    'own-protocols.fix-it': 'own-protocols.2-persist-the-value',
  }),
)
