import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isCampaignFile } from '../contract/campaign.ts'

/** Whether it is a Faultline run file. */
export function isRunFile(path: string): boolean {
  return path.toLowerCase().endsWith('.faultline')
}

/** The run and campaign files among the arguments, resolved against `folder`. Chromium inserts its own switches between them. */
export function ownFilesOf(args: readonly string[], folder: string): string[] {
  return args
    .filter((arg) => !arg.startsWith('-') && (isRunFile(arg) || isCampaignFile(arg)))
    .map((arg) => pathOf(arg, folder))
}

/** Linux file managers pass URLs (file:///home/...); all others pass paths. */
function pathOf(arg: string, folder: string): string {
  try {
    return fileURLToPath(arg)
  } catch {
    return resolve(folder, arg)
  }
}
