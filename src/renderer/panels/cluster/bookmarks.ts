export interface Bookmark {
  readonly atUs: number
  readonly name: string
}

/**
 * Parses the lines of the notes that begin with a time, such as `4.406 s: the vote arrives`, and sorts them by time.
 */
export function parseBookmarks(notes: string): readonly Bookmark[] {
  return [...notes.matchAll(/^\s*(\d+(?:\.\d+)?) s(?:: *|\b *)(.*)$/gm)]
    .map(([, seconds, name]) => ({ atUs: Number(seconds) * 1_000_000, name: name!.trim() }))
    .sort((a, b) => a.atUs - b.atUs)
}
