import { expect, it } from 'vitest'
import { breadth } from '../soak.ts'
import { overlappingFaults, tryCauses } from './cause-trial.ts'

it('most disruptions vanish without the faults that they blame and stay without any other', () => {
  const findings = Array.from({ length: breadth(45, 1_000) }, (_, seed) =>
    tryCauses(overlappingFaults(seed)),
  ).flat()
  const shareOf = (wanted: string): number =>
    findings.filter(({ outcome }) => outcome === wanted).length / findings.length
  expect(findings.length).toBeGreaterThan(40)
  expect(shareOf('agrees')).toBeGreaterThan(0.85)
  expect(shareOf('unexplained')).toBeLessThan(0.05)
})
