/** `FAULTLINE_BUSY` sets the number of busy processes, for a computer that is busy already. */
import { spawn } from 'node:child_process'
import { beforeAll, describe, expect, test } from 'vitest'
import { incidentLabs, OnCallStudent, startHost } from '../runtime/on-call-student.ts'

/** It ends with its input, so it cannot outlive the test. */
const busyProgram = `
  setInterval(() => { for (const until = Date.now() + 500; Date.now() < until; ); })
  process.stdin.resume().once('end', () => process.exit())`

beforeAll(() => {
  const programs = Array.from({ length: Number(process.env.FAULTLINE_BUSY ?? 4) }, () =>
    spawn(process.execPath, ['-e', busyProgram], { stdio: ['pipe', 'ignore', 'ignore'] }),
  )
  return () => programs.forEach((program) => program.kill())
})

describe.each(incidentLabs)('%s', (id) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])('the right way passes on a busy computer, run %i', async () => {
    const student = new OnCallStudent(await startHost(), id)
    await student.start()
    const { status, passed } = await student.follow(student.way('repaired'))
    expect(passed, JSON.stringify(status)).toBe(true)
  })
})
