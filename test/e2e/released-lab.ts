import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { request } from './app-request.ts'

/** Adds the Raft lab of release 0.4.0 as a teacher's, and returns its id. It has every kind of step that is about a run. */
export async function installFailoverLab(page: Page): Promise<string> {
  const text = readFileSync('resources/lab-revisions/79d9bcb0/labs/leader-dies/lab.json', 'utf8')
  const content = text.replace('"id": "leader-dies"', '"id": "failover"')
  const { id } = await request(page, 'labs.openFile', {
    name: 'lab.json',
    mediaType: '',
    encoding: 'utf8',
    content,
  })
  return id
}
