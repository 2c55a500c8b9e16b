import { expect, it } from 'vitest'
import { breadth } from '../soak.ts'
import { overlappingFaults, superfluousFraction, tryCauses } from './cause-trial.ts'

it('most disruptions vanish without the faults that they blame and stay without any other', () => {
  const findings = Array.from({ length: breadth(45, 200) }, (_, seed) =>
    tryCauses(overlappingFaults(seed)),
  ).flat()
  const shareOf = (wanted: string): number =>
    findings.filter(({ outcome }) => outcome === wanted).length / findings.length
  expect(findings.length).toBeGreaterThan(40)
  expect(shareOf('agrees')).toBeGreaterThan(0.85)
  expect(shareOf('unexplained')).toBeLessThan(0.05)
  expect(superfluousFraction(findings)).toBeLessThan(0.25)
})

it.each([
  ['a crash of a node that a pause has stopped already', 769, 'publish-subscribe'],
  ['a delay on the links of a coordinator that is down', 617, 'two-phase-commit'],
  ['a slow leader that a partition has deposed', 270, 'raft'],
  ['a slow backup of a synchronous primary', 519, 'primary-backup'],
  ['message loss at the home node of a stranded client', 590, 'lease-lock'],
  ['a partition that leaves a slow disk in every quorum', 856, 'multi-paxos'],
  ['a view change for requests that a slow replica had held up', 250, 'pbft'],
])('the branches agree with the blamed faults for %s', (_, seed, protocol) => {
  const outcomes = tryCauses(overlappingFaults(seed, protocol)).map(({ outcome }) => outcome)
  expect(new Set(outcomes)).toEqual(new Set(['agrees']))
})
