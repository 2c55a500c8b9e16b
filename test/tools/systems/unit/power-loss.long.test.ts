/** The soundness of power loss, on the real file system: it may drop only what was never synced, in its own folder. */
import {
  chmodSync,
  closeSync,
  constants,
  existsSync,
  fdatasyncSync,
  ftruncateSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  statfsSync,
  symlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { ensureFilefrag } from '../../../../build/bootstrap/database-servers.ts'
import { prng, type Prng } from '../../../../src/core/base/prng.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { parseReport, type UnsyncedRanges } from '../../../../src/tools/systems/drivers/power/filefrag.ts'
import { powerProbeOf, probeFolder } from '../../../../src/tools/systems/drivers/power/power-probe.ts'
import {
  dropUnsynced,
  findUnsynced,
  syncFolder,
} from '../../../../src/tools/systems/drivers/power/unsynced-data.ts'
import { ProcessGroups } from '../../../../src/tools/systems/drivers/process-groups.ts'
import { move } from '../../../../src/platform/node/files.ts'
import { breadth } from '../../../soak.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'

const isLinux = process.platform === 'linux'
if (isLinux) await ensureFilefrag()
const processes = new ProcessGroups()
afterAll(() => processes.close())
const probe = await powerProbeOf(processes)
if (probe.problem !== null)
  process.stderr.write(`skipped: the soundness of power loss, because ${formatText(probe.problem, 'en')}\n`)
const { rangesOf } = probe as { rangesOf: UnsyncedRanges }

const { O_APPEND, O_CREAT, O_DSYNC, O_RDWR } = constants
const block = (value: number) => Buffer.alloc(65_536, value)
/** The kernel may write a file back at any time, so a test that needs unsynced blocks takes them from this report. */
const everything: UnsyncedRanges = async (paths) => paths.map(() => [{ from: 0, to: 2 ** 30 }])

/** The ways in which programs write files. `length` is set and synced first, as a hole or `isFilled`. */
const styles: { [name: string]: { flags?: number; length?: number; isFilled?: true; isRenamed?: true } } = {
  appended: { flags: O_APPEND },
  'appended after a hole': { flags: O_APPEND, length: 5_001 },
  'written through': { flags: O_DSYNC },
  growing: {},
  renamed: { isRenamed: true },
  sparse: { length: 65_536 },
  'sparse, of odd length': { length: 9_001 },
  overwritten: { length: 65_536, isFilled: true },
}

/** Writes and syncs at random. The file stays open. */
function writeFile(path: string, style: string, random: Prng) {
  const { flags = 0, length = 0, isFilled, isRenamed } = styles[style]!
  const name = isRenamed ? `${path}.new` : path
  const fd = openSync(name, O_CREAT | O_RDWR | flags)
  onTestFinished(() => closeSync(fd))
  if (isFilled) writeSync(fd, Buffer.alloc(length, 255))
  else if (length > 0) ftruncateSync(fd, length)
  fdatasyncSync(fd)
  let synced = readFileSync(name)
  for (let step = 1; step <= 6; step++) {
    const data = Buffer.alloc(random.integer(1, 6_000), step)
    const isPositioned = length > 0 && flags !== O_APPEND
    writeSync(fd, data, 0, data.length, isPositioned ? random.integer(0, length - data.length) : null)
    const isSynced = random.chance(0.25)
    if (isSynced) fdatasyncSync(fd)
    if (isSynced || flags === O_DSYNC) synced = readFileSync(name)
  }
  if (isRenamed) move(name, path)
  return { path, style, synced, written: readFileSync(path) }
}

/** After a power loss, a file is at least as long as at its last sync, and each byte is the synced or the latest one. */
async function losePower(seed: number, copies: number, ranges: UnsyncedRanges) {
  const [folder, random] = [scratchFolder(), prng(seed, 'files')]
  // The styles take turns, so that each has recent files.
  const files = Array.from({ length: copies }, (_, copy) =>
    Object.keys(styles).map((style) => writeFile(join(folder, `${style} ${copy}`), style, random)),
  ).flat()
  // The kernel may write blocks back at any time, so only the file system can say which are still unsynced.
  const unsynced = new Map<string, { from: number; to: number }[]>()
  const recordedRanges: UnsyncedRanges = async (paths) => {
    const found = await ranges(paths)
    for (const [index, path] of paths.entries()) unsynced.set(basename(path), found[index]!)
    return found
  }
  const reported = await dropUnsynced(await findUnsynced(folder, [process.pid], recordedRanges))
  const outcomes = files.map(({ path, style, synced, written }) => {
    const after = readFileSync(path)
    const isSound =
      after.length >= synced.length &&
      after.every((byte, i) => byte === (synced[i] ?? 0) || byte === written[i])
    const dropped = written.reduce((count, byte, i) => count + Number(after[i] !== byte), 0)
    const own = unsynced.get(basename(path))!
    return {
      style,
      isSound,
      dropped,
      isShorter: after.length < written.length,
      endsUnsynced: own.some(({ from, to }) => from < written.length && to >= written.length),
      keepsUnsynced: own.some(({ from, to }) => after.subarray(from, to).some((byte) => byte !== 0)),
    }
  })
  const stylesWhere = (holds: (outcome: (typeof outcomes)[number]) => boolean) => [
    ...new Set(outcomes.filter(holds).map(({ style }) => style)),
  ]
  return { reported, dropped: outcomes.reduce((sum, { dropped }) => sum + dropped, 0), stylesWhere }
}

describe.skipIf(probe.problem !== null)('a power loss', () => {
  test.each(breadth([1], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]))(
    'keeps every synced byte and length, drops the others, and counts them (seed %i)',
    async (seed) => {
      const { reported, dropped, stylesWhere } = await losePower(seed, 12, rangesOf)
      expect(stylesWhere(({ isSound }) => !isSound)).toEqual([])
      expect(stylesWhere(({ keepsUnsynced }) => keepsUnsynced)).toEqual([])
      expect(
        stylesWhere(
          ({ style, isShorter, endsUnsynced }) =>
            isShorter !== (style.startsWith('appended') && endsUnsynced),
        ),
      ).toEqual([])
      expect(reported).toBe(dropped)
    },
  )

  test('would be found unsound if the file system called synced blocks unsynced', async () => {
    const { stylesWhere } = await losePower(1, 1, everything)
    expect(stylesWhere(({ isSound }) => !isSound)).toEqual(
      expect.arrayContaining(['written through', 'overwritten']),
    )
  })

  test('follows no link out of its folder, and refuses a folder that is one', async () => {
    const [outside, folder] = [scratchFolder(), scratchFolder()]
    const others = ['hard', 'soft', 'nested'].map((name) => join(outside, name))
    mkdirSync(join(folder, 'data'))
    for (const path of [...others, join(folder, 'data/own')]) writeFileSync(path, block(1))
    linkSync(others[0]!, join(folder, 'hard'))
    symlinkSync(others[1]!, join(folder, 'soft'))
    symlinkSync(outside, join(folder, 'linked'))
    expect(await dropUnsynced(await findUnsynced(folder, [], everything))).toBe(block(1).length)
    await expect(findUnsynced(join(folder, 'linked'), [], everything)).rejects.toMatchObject({
      sentence: { key: 'power.folderIsLink' },
    })
    expect(others.filter((path) => !readFileSync(path).equals(block(1)))).toEqual([])
  })

  test('leaves a file that was changed, linked or replaced after it was examined', async () => {
    const [outside, folder] = [scratchFolder(), scratchFolder()]
    const paths = ['changed', 'linked', 'replaced', 'untouched'].map((name) => join(folder, name))
    for (const path of [...paths, join(outside, 'other')]) writeFileSync(path, block(1))
    const found = await findUnsynced(folder, [], everything)
    writeFileSync(paths[0]!, block(1), { flag: 'a', flush: true })
    linkSync(paths[1]!, join(outside, 'linked'))
    symlinkSync(join(outside, 'other'), join(outside, 'link'))
    move(join(outside, 'link'), paths[2]!)
    expect([found.length, await dropUnsynced(found)]).toEqual([4, block(1).length])
    expect(paths.filter((path) => readFileSync(path).includes(0))).toEqual([paths[3]])
  })

  test('drops nothing from a folder that has been synced', async () => {
    const folder = scratchFolder()
    writeFileSync(join(folder, 'configuration'), block(1))
    await syncFolder(folder)
    expect(await findUnsynced(folder, [], rangesOf)).toEqual([])
  })

  test.each([
    ['is missing', null, 'power.noFilefrag'],
    ['fails', 'echo "FIEMAP is not supported" >&2; exit 1', 'power.filefragFailed'],
    ['prints something else', 'echo 1 extent found', 'power.unreadableReport'],
    ['shows nothing as unsynced', 'echo "File size of $3 is 1"', 'power.notShown'],
    [
      'shows synced blocks as unsynced',
      'echo "File size of $3 is 1\n 0: 0.. 127: 0.. 0: 0: delalloc"',
      'power.notShown',
    ],
  ])('is not available if filefrag %s', async (_, script, key) => {
    const folder = scratchFolder()
    if (script !== null) {
      writeFileSync(join(folder, 'filefrag'), `#!/bin/sh\n${script}\n`)
      chmodSync(join(folder, 'filefrag'), 0o755)
    }
    expect(await probeFolder(folder, [folder], processes)).toMatchObject({ problem: { key } })
  })
})

const tmpfsMagic = 0x01021994
test.runIf(isLinux && existsSync('/dev/shm') && statfsSync('/dev/shm').type === tmpfsMagic)(
  'power loss is not available on tmpfs',
  async () => {
    expect(await probeFolder('/dev/shm', ['/usr/sbin'], processes)).toMatchObject({
      problem: { key: 'power.needsExt4' },
    })
  },
)

test('only an extent that is delayed or unwritten, and has no unknown flag, counts as unsynced', () => {
  const report = [
    'File size of /a is 20480 (20 blocks of 1024 bytes)',
    ' ext:     logical_offset:        physical_offset: length:   expected: flags:',
    '   0:        0..       3:    9000000..   9000003:      4:            ',
    '   1:        4..       7:    9000004..   9000007:      4:             unwritten',
    '   2:        8..      11:    9100000..   9100003:      4:    9000008: unwritten,shared',
    '   3:       12..      15:    9200000..   9200003:      4:    9100004: merged',
    '   4:       16..      19:          0..         0:      0:             last,unknown_loc,delalloc,eof',
    'File size of /b is 1 (1 block of 1024 bytes)',
  ]
  expect(parseReport(report, ['/a', '/b'])).toEqual([
    [
      { from: 4096, to: 8192 },
      { from: 16_384, to: 20_480 },
    ],
    [],
  ])
  expect(() => parseReport(report, ['/b', '/a'])).toThrow()
})
