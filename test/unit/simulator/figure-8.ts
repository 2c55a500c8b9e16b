import { preset } from '../replay/replayed-run.ts'

/**
 * Figure 8 of the Raft paper: an entry of an old term lies on a majority, counts as committed by the planted mistake, and
 * is overwritten all the same. The mistake first counts so at 1.41 s.
 */
export const figure8 = preset('overwritten-entry')
