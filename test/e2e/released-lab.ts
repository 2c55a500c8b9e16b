import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { request } from './app-request.ts'

const text = readFileSync('resources/lab-revisions/79d9bcb0/labs/leader-dies/lab.json', 'utf8')

/** The Raft lab of release 0.4.0 as a teacher's. It has every kind of step that is about a run. */
export const failoverLab = {
  name: 'lab.json',
  mediaType: '',
  encoding: 'utf8',
  content: text.replace('"id": "leader-dies"', '"id": "failover"'),
} as const

/** Returns the lab's id. */
export async function installFailoverLab(page: Page): Promise<string> {
  return (await request(page, 'labs.openFile', failoverLab)).id
}
