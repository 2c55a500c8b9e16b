import { expect, test } from 'vitest'
import { usePooledThreads } from '../pooled-threads.ts'
import { breadth } from '../soak.ts'
import { incidentLabs, OnCallStudent, startHost } from './on-call-student.ts'

usePooledThreads()

test.each(breadth(['full-disk'], incidentLabs))(
  '%s: a wrong and a right way end on a live cluster as they do in the simulator',
  async (id) => {
    const student = new OnCallStudent(await startHost(), id)
    const ways = [student.way('harmed', 'fragile', 'unrepaired'), student.way('repaired')]
    for (const [index, way] of ways.entries()) {
      await student.start()
      const { status, number, passed } = await student.follow(way)
      expect(status.outcome!.kind, JSON.stringify(status)).toBe(way.outcome)
      expect([number, passed]).toEqual([index + 1, index === 1])
      expect((await student.progress()).passed).toEqual(passed ? [student.step.id] : [])
    }
    expect((await student.ask('runs.list')).map(({ driver }) => driver)).toEqual(['live', 'live'])
  },
)
