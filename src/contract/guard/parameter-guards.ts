/** Guards of values that occur only as parameters of channels. */
import * as v from 'valibot'
import { languages } from '../../core/text/language.ts'
import type { FileContent } from '../api.ts'
import { parameter } from '../channel-row.ts'
import type { SeenTexts } from '../merged-texts.ts'
import { eventKinds } from './event-guard.ts'
import {
  choice,
  flag,
  id,
  list,
  mapOf,
  problem,
  numberWithin,
  record,
  describeValue,
  text,
  wholeNumber,
} from './field.ts'
import { uploadChunkBytes } from '../history.ts'

export const language = choice(languages)
export const nodeId = text(10, 1)
export const offset = wholeNumber(0, Number.MAX_SAFE_INTEGER)

/** The maximum length of a base64-encoded upload chunk. */
export const uploadChunkLengthMax = uploadChunkBytes * (4 / 3)

export const fileName = text(300, 1)
export const fileOfLength = (lengthMax: number): v.GenericSchema<unknown, FileContent> =>
  record({
    name: fileName,
    mediaType: text(200),
    encoding: choice(['utf8', 'base64']),
    content: text(lengthMax),
  })
/** A file sent inline. Larger files are uploaded in chunks. */
export const smallFile = fileOfLength(uploadChunkLengthMax)
const uploadedFile = record({ upload: id })
export const importedFile = v.lazy((input) =>
  typeof input === 'object' && input !== null && 'upload' in input ? uploadedFile : smallFile,
)

/** The name of any file in the library, so that an unreadable one can be deleted too. */
export const libraryFile = v.pipe(
  text(250, 1),
  v.check(
    (name) => !/[/\\:\0]/.test(name),
    (issue) => problem('library.invalidRunId', { input: describeValue(issue.input) }),
  ),
)

const timeRange = { fromUs: offset, untilUs: offset, countMax: wholeNumber(1, 50_000) }
export const windowQuery = record({
  ...timeRange,
  nearUs: v.nullable(offset),
  lanes: list(choice(['story', 'operations', 'details']), 3),
  kinds: v.nullable(list(choice(eventKinds), eventKinds.length)),
  node: v.nullable(text(40, 1)),
})
export const transcriptQuery = record({
  timeUs: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  seq: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
  onlyMoves: v.exactOptional(flag()),
  hidesFaults: v.exactOptional(flag()),
  waiting: v.exactOptional(record({ client: text(10, 1), seq: offset })),
})

const waitFields = {
  timeUs: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  seq: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
  deadlineMs: numberWithin(0, Number.MAX_SAFE_INTEGER),
}
export const waitQuery = record(waitFields)
export const doubtQuery = record({ ...waitFields, node: nodeId, txid: text(100, 1), sinceUs: offset })

export const messageQuery = record({
  ...timeRange,
  node: v.nullable(text(40, 1)),
  timestamps: v.exactOptional(flag()),
  words: v.exactOptional(flag()),
  afterSeq: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
})

/** See `mergedText`. A request that has it responds with the text as it is stored. */
export const seenTexts = parameter<SeenTexts | undefined>('seen', v.optional(mapOf(list(text(16), 100_000))))
/** The `versionOf` each value that the writer has read or sent. Without it, the writer has read the stored one just now. */
export const seenVersions = parameter<readonly string[] | undefined>(
  'seen',
  v.optional(list(text(16), 100_000)),
)
