import type { ViolationKind } from '../../model/results/finding.ts'
/**
 * The kinds of cycles, the most severe first:
 * - G0: write-write dependencies only.
 * - G1c: write-write and write-read dependencies.
 * - G-single: exactly one anti-dependency (read-write).
 * - G-nonadjacent: anti-dependencies, no two of them adjacent.
 * - G2-item: any number of anti-dependencies.
 * Each kind also has `-process` and `-realtime` variants, for cycles that need such an edge.
 */
const cycleKinds = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const
export type CycleKind = (typeof cycleKinds)[number]
/** The edges that a cycle needs besides data dependencies: none, process order, or real-time order. */
export const cycleVariants = ['', '-process', '-realtime'] as const
export type CycleVariant = (typeof cycleVariants)[number]

/**
 * The anomalies of a transactional history, named as in the literature (Adya 1999, ch. 3 and 4; Cerone, Bernardi
 * and Gotsman 2015, axioms INT and EXT; Kingsbury and Alvaro 2020, section 4).
 */
export type Anomaly =
  | `${CycleKind}${CycleVariant}`
  /** A committed transaction read an aborted one's write. */
  | 'G1a'
  /** A transaction read an intermediate version, which its writer later overwrote. */
  | 'G1b'
  /** A read contradicts the transaction's own earlier steps. */
  | 'internal'
  /** A case of `internal`: the read lacks a write of its own transaction. */
  | 'missed-own-write'
  /** A case of `internal`: another transaction's write changed a key between two reads. */
  | 'non-repeatable-read'
  /** A transaction read its own later write. */
  | 'future-read'
  /** A transaction read a value that was never written. */
  | 'unexpected-read'
  /** A list holds an element twice. */
  | 'duplicate-elements'
  /** Of two reads of a list neither is a prefix of the other, or a transaction's own elements are out of order. */
  | 'incompatible-order'
  /** A committed transaction built on an aborted one's write. */
  | 'dirty-update'
  /** Two committed transactions read the same version of a key and both replaced it. */
  | 'lost-update'
  /** A case of G-single: a transaction read one append of another and missed a second. */
  | 'fractured-read'
  /** A case of G-single: a transaction missed an append that precedes it through a chain of reads. */
  | 'causality-violation'
  /** The known version order of a key is cyclic. */
  | 'cyclic-versions'
  | 'cyclic-versions-process'
  | 'cyclic-versions-realtime'

/** All anomalies, in reporting order. */
export const anomalies: readonly Anomaly[] = [
  'unexpected-read',
  'duplicate-elements',
  'G1a',
  'dirty-update',
  'incompatible-order',
  'cyclic-versions',
  'future-read',
  'missed-own-write',
  'G1b',
  'G0',
  'G1c',
  // A lost update is also reported as a cycle. It is listed before those cycles because its name is more specific.
  'lost-update',
  'non-repeatable-read',
  'internal',
  'fractured-read',
  'causality-violation',
  'G-single',
  'G-nonadjacent',
  'G2-item',
  'cyclic-versions-process',
  ...cycleNames('-process'),
  'cyclic-versions-realtime',
  ...cycleNames('-realtime'),
]

function cycleNames(variant: CycleVariant): Anomaly[] {
  return cycleKinds.map((kind): Anomaly => `${kind}${variant}`)
}

/**
 * The anomalies that each one implies. A cycle of data edges is also a cycle when process edges are allowed, and
 * process order is part of real-time order. G-single is a case of G-nonadjacent, and that of G2 (Adya 1999, section
 * 4.2; Cerone and Gotsman 2018 for the latter). A read of an unwritten value counts as an aborted read, and an
 * order that no list ever had implies such a read. A lost update is a write skew on one key (Bailis et al. 2014,
 * section 5.1).
 */
const directImplications: { readonly [name in Anomaly]?: readonly Anomaly[] } = {
  ...Object.fromEntries(
    cycleVariants.flatMap((variant, v) => {
      const nextVariant = cycleVariants[v + 1]
      const kindImplications: readonly [CycleKind, CycleKind | null][] = [
        ['G0', 'G1c'],
        ['G1c', null],
        ['G-single', 'G-nonadjacent'],
        ['G-nonadjacent', 'G2-item'],
        ['G2-item', null],
      ]
      return kindImplications.map(([kind, implied]) => [
        `${kind}${variant}`,
        [
          ...(implied === null ? [] : [`${implied}${variant}`]),
          ...(nextVariant === undefined ? [] : [`${kind}${nextVariant}`]),
        ],
      ])
    }),
  ),
  'unexpected-read': ['G1a'],
  'incompatible-order': ['G1a'],
  'dirty-update': ['G1a'],
  'future-read': ['G1c'],
  'missed-own-write': ['internal'],
  'non-repeatable-read': ['internal'],
  'fractured-read': ['causality-violation'],
  'causality-violation': ['G-single'],
  'lost-update': ['G2-item'],
  'cyclic-versions': ['cyclic-versions-process'],
  'cyclic-versions-process': ['cyclic-versions-realtime'],
}

/** Returns the given anomalies and all that they imply. */
export function impliedAnomalies(found: Iterable<Anomaly>): Set<Anomaly> {
  const all = new Set(found)
  for (const anomaly of all) for (const implied of directImplications[anomaly] ?? []) all.add(implied)
  return all
}

const violationKinds: { readonly [name in Anomaly]?: ViolationKind } = {
  G1a: 'dirty-read',
  G1b: 'dirty-read',
  'dirty-update': 'dirty-read',
  'future-read': 'future-read',
  'unexpected-read': 'unwritten-value',
  'duplicate-elements': 'duplicate-element',
  'lost-update': 'lost-update',
  'fractured-read': 'dependency-cycle',
  'causality-violation': 'dependency-cycle',
  'non-repeatable-read': 'non-repeatable-read',
  ...Object.fromEntries(cycleVariants.flatMap(cycleNames).map((name) => [name, 'dependency-cycle'])),
}

export function violationKindOf(anomaly: Anomaly): ViolationKind {
  return violationKinds[anomaly] ?? 'contradiction'
}
