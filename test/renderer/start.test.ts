import { readdirSync } from 'node:fs'
import { flushPromises } from '@vue/test-utils'
import { afterEach, describe, expect, test } from 'vitest'
import type { Preset } from '../../src/contract/preset.ts'
import PresetQuestions from '../../src/renderer/experiment/PresetQuestions.vue'
import { hasAllWords, questions } from '../../src/renderer/experiment/preset-questions.ts'
import { usePresets } from '../../src/renderer/experiment/presets.ts'
import { fakeLab } from './fake-lab.ts'
import { mounted, onLab } from './mounted.ts'
import { experiment, state } from './samples.ts'

afterEach(() => document.body.replaceChildren())

function preset(id: string, protocol: string): Preset {
  const title = { en: `The ${id}`, 'zh-CN': `场景 ${id}` }
  return { id, title, story: title, expected: 'ok', experiment: experiment({ protocol, name: id }) }
}

const some = [
  preset('stale-read', 'raft'),
  preset('pbft-slow-primary', 'pbft'),
  preset('leader-dies', 'raft'),
  preset('paxos-duel', 'paxos'),
]

test('Each situation that comes with the lab belongs to exactly one question', () => {
  const shipped = readdirSync('resources/presets').map((name) => name.replace(/\.json$/, ''))
  expect(Object.values(questions).flat().toSorted()).toEqual(shipped.toSorted())
})

test('A situation is found by all words in any order and case', () => {
  expect(hasAllWords('slow PBFT', ['PBFT', 'a slow primary'])).toBe(true)
  expect(hasAllWords('slow raft', ['PBFT', 'a slow primary'])).toBe(false)
})

describe('The questions', () => {
  function opened() {
    const lab = onLab(fakeLab({ 'session.start': (given) => Promise.resolve(state({ experiment: given })) }))
    usePresets().presets = some
    return { lab, page: mounted(PresetQuestions) }
  }
  const shown = (page: ReturnType<typeof opened>['page']): (string | undefined)[] =>
    page.findAll('[data-preset]').map((row) => row.attributes('data-preset'))

  test('say how many situations answer them, open their list in place, and close it again', async () => {
    const { page } = opened()
    expect(shown(page)).toEqual([])
    const slow = page.find('[data-question=slow]')
    expect(slow.text()).toBe('What if everything is slow?2')
    await slow.trigger('click')
    expect(shown(page)).toEqual(['pbft-slow-primary', 'paxos-duel'])
    await page.find('[aria-label="Back to all questions"]').trigger('click')
    expect(page.findAll('[data-question]')).toHaveLength(9)
  })

  test('give way to a search by system, family or question; Enter runs the first hit', async () => {
    const { lab, page } = opened()
    const field = page.find('[data-testid=find-preset]')
    await field.setValue('byzantine')
    expect(shown(page)).toEqual(['pbft-slow-primary'])
    expect(page.find('[role=status]').text()).toBe('1 of 4 situations')
    await field.setValue('no such thing')
    expect(page.text()).toContain('No situation has all these words.')
    await field.setValue('machine dies')
    await field.trigger('keydown', { key: 'Enter' })
    await flushPromises()
    expect(lab.asked.find(({ channel }) => channel === 'session.start')?.parameters).toEqual([
      expect.objectContaining({ name: 'leader-dies' }),
    ])
    await field.trigger('keydown', { key: 'Escape' })
    expect(page.findAll('[data-question]')).toHaveLength(9)
  })
})
