import { describe, expect, test } from 'vitest'
import { loadExperiment } from '../../../src/cli/run/experiment-source.ts'
import { parseExperiment, validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { linkedText, linkOf } from '../../../src/host/experiments/experiment-link.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'

const presets = readPresets((message) => expect.unreachable(message))
const [firstPreset] = presets
const addressOf = (payload: string): string => `https://page.example/#run=a&at=4.400&x=${payload}`

test('Every preset round-trips through a link of under 2,000 characters', () => {
  for (const { id, experiment } of presets) {
    const address = addressOf(linkOf(experiment))
    expect(address.length, id).toBeLessThan(2_000)
    expect(parseExperiment(linkedText(address)!), id).toEqual(experiment)
  }
})

test('The CLI accepts a link in place of an experiment file', async () => {
  expect(await loadExperiment(addressOf(linkOf(firstPreset!.experiment)), [])).toEqual(
    firstPreset!.experiment,
  )
})

test('Text without an experiment parameter is not treated as a link', () => {
  expect(linkedText(JSON.stringify({ name: 'a#x=1' }))).toBeNull()
  expect(linkedText('https://page.example/#lab=quorums')).toBeNull()
})

describe('A link is rejected with a clear message when it', () => {
  const validLink = linkOf(firstPreset!.experiment)
  test.each([
    ['is truncated', validLink.slice(0, -20), /truncated or corrupted/],
    ['has an empty payload', '', /truncated or corrupted/],
    ['has a corrupt payload', validLink.replace(/.{40}$/, 'A'.repeat(40)), /truncated or corrupted/],
    ['is not valid base64', `${validLink}*`, /truncated or corrupted/],
    ['comes from a newer version', `2${validLink.slice(1)}`, /newer version of Faultline/],
    ['is too long', `1${'A'.repeat(10_000)}`, /10001 characters/],
  ])('%s', (_, payload, message) => {
    expect(() => linkedText(addressOf(payload))).toThrow(message)
  })

  test('has a million nodes', () => {
    const payload = linkOf({ ...firstPreset!.experiment, nodes: 1_000_000 })
    expect(() => parseExperiment(linkedText(addressOf(payload))!)).toThrow(/nodes.*1000000/)
  })

  test('would be too long to create', () => {
    const interventions = Array.from({ length: 3_000 }, (_, i) => ({
      kind: 'fire' as const,
      node: `n${(i * 7919) % 5}`,
      timer: `${(i * 104_729) % 9973}`,
      atMs: (i * 15_485_863) % 12_000,
    }))
    expect(() => linkOf({ ...firstPreset!.experiment, deeds: interventions })).toThrow(/export it as a file/)
  })
})

test('An experiment from a link is validated like any other', () => {
  const invalid = { ...firstPreset!.experiment, nodez: 3 }
  expect(() => validExperiment(JSON.parse(linkedText(addressOf(linkOf(invalid)))!))).toThrow(/nodez/)
})
