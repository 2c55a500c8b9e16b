import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { decodeGradebook, forSpreadsheet } from '../../../src/contract/gradebook-file.ts'
import { fillGradebook } from '../../../src/core/report/gradebook/fill-gradebook.ts'
import { readGradebookFile } from '../../../src/host/labs/grading/class-files.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { fill, fillWith, grade } from './filled-gradebook.ts'
import { lab } from './generated-submissions.ts'

const [first, second] = [grade('学生甲', '202630100101', 7), grade('学生乙', '202630100102', 4)]
const list = '序号,学号,姓名,成绩\r\n1,202630100101,学生甲,\r\n2,202630100102,学生乙,\r\n'
const lastCells = (text: string) =>
  text
    .trimEnd()
    .split(/\r\n?|\n/)
    .map((line) => line.split(/[,;\t]/).at(-1))

test.each([
  ['Chinese headings', list],
  ['semicolons', list.replaceAll(',', ';')],
  ['tabs', list.replaceAll(',', '\t')],
  ['the line ends of old Macs', list.replaceAll('\n', '')],
  ['title rows', `分布式系统 学生名单,,,\r\n教师姓名：,,,\r\n,,,\r\n${list}`],
  ['spaced and bilingual headings', list.replace('学号,姓名', '学号 (Student ID),姓　　名')],
  ['IDs that are marked as text', list.replace('202630100101', '="$&"').replace('202630100102', "'$&")],
  [
    'IDs with decimals or an exponent',
    list.replace('202630100101', '$&.00').replace('202630100102', '2.02630100102E+11'),
  ],
  [
    'IDs in groups of digits',
    list.replace('202630100101', '202.630.100.101').replace('202630100102', '"202,630,100,102"'),
  ],
  ['email addresses', list.replace('成绩', '邮箱').replace(/([甲乙]),/g, '$1,$1@example.edu')],
  ['English headings', list.replace('序号,学号,姓名,成绩', 'ID,Student No.,Name,Score')],
  ["some of Moodle's headings", list.replace('序号,学号,姓名,成绩', 'No,Student ID,Student,Email address')],
  [
    'numbered classes',
    '班级,姓名,学号,性别,成绩\n计科1,学生甲,202630100101,,\n计科1,学生乙,202630100102,,\n',
  ],
])('a class list with %s gets a column with the points', (_, text) => {
  const filled = fill(text, first, second)
  expect([lastCells(filled.text).slice(-3), filled.problems]).toEqual([['Graded lab', '7', '4'], []])
})

test("a list with two columns for the name may be Moodle's, so it needs a maximum", () => {
  const text = 'Last name,First name,Student ID\n学,生甲,202630100101\n学,生乙,202630100102\n'
  expect(fill(text, first, second).text).toBe(text)
  expect(lastCells(fillWith({ outOf: 10 }, text, first, second).text)).toEqual(['Graded lab', '7', '4'])
})

test.each([
  'ID,Name,Class,Email,Score\nS001,Student 001,A,one@example.edu,\n',
  'Name,ID,Class,Email,Score\nStudent 001,S001,A,one@example.edu,\n',
])("a class list is not taken for Moodle's worksheet (%#)", (text) => {
  expect(lastCells(fill(text, grade('Student 001', 'S001', 7)).text)).toEqual(['Graded lab', '7'])
})

const rowsOf = (ids: readonly string[], cells: string): string =>
  ids.map((id, index) => `${id},Student 00${index + 1},${cells}\n`).join('')

describe.each([
  ['EXCH-051', 'EXCH-052'],
  ['EX-051', 'EX-052'],
  ['Participant 51', 'Participant 52'],
  ['交换生51', '交换生52'],
  ['2026051', 'EXCH-052', 'EXCH-053'],
])('a list with IDs like %s', (...ids) => {
  test.each([
    ['Student ID,Name,Programme,Year,Tutor group', 'Physics,2,Mon'],
    // These cells are like a grade, its maximum and whether it can be changed.
    ['Student ID,Name,Class,Year,Tutor group', '1,2,Mon'],
    ['ID,Name,Score,Year,Enrolled', ',2,Yes'],
    ['学号,姓名,成绩,学分,备注', ',3,重修'],
    ['Term,Autumn,Course,Systems,Room B\nStudent ID,Name,Programme,Year,Tutor group', 'Physics,2,Mon'],
  ])('is a class list under the headings %j', (headings, cells) => {
    const { text, problems } = fill(`${headings}\n${rowsOf(ids, cells)}`, grade('Student 002', ids[1], 7))
    expect([text, problems]).toEqual([expect.stringContaining(`${ids[1]},Student 002,${cells},7\n`), []])
  })
})

test.each([
  'Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed',
  '标识符,姓名,学号,状态,成绩,最高成绩,能否改分',
  'Identifiant,Full name,ID number,Statut,Note,Note maximale,La note peut être modifiée',
])('a worksheet with the names and IDs of a class list is still a worksheet: %s', (headings) => {
  const sheet = `${headings}\nParticipant 71,Student 001,S1,Submitted,GRADE,100.00,Yes\n`
  expect(fill(sheet.replace('GRADE', ''), grade('Student 001', 'S1', 7)).text).toBe(
    sheet.replace('GRADE', '70'),
  )
})

test("the teacher's own column is filled in, out of their maximum", () => {
  const { text } = fillWith({ column: '成绩', outOf: 100 }, list, first, second)
  expect(text).toBe(list.replace('甲,', '甲,70').replace('乙,', '乙,40'))
})

test('two students with one name are told apart by their IDs, and a file without one is not entered', () => {
  const namesakes = list.replace('学生乙', '学生甲')
  expect(lastCells(fill(namesakes, { ...second, student: '学生甲' }, first).text)).toEqual([
    'Graded lab',
    '7',
    '4',
  ])
  const { text, problems } = fill(namesakes, { ...first, studentId: null })
  expect(lastCells(text)).toEqual(['Graded lab', '', ''])
  expect(problems).toEqual([expect.stringContaining('no student id, and the name is on lines 2, 3')])
})

test('a list without IDs is refused, with its line', () => {
  expect(() => fill('名单,\n序号,姓名\n1,学生甲\n', first)).toThrow(
    /line 2 has a column of names, but none of student IDs.*--csv/,
  )
})

test.each([
  ['202630100102', '2.0263E+11', 'has rounded the id in line 3 to 2.0263E+11'],
  ['202630100102', '"2,03E+11"', 'has rounded the id in line 3 to 2,03E+11'],
  ['0042', '42', 'has dropped the leading zeros of the id in line 3, 42'],
  ['202630100102', '3.1E+11', 'the id is not in the gradebook'],
])('the ID %s, saved as %s, is not entered', (studentId, written, reason) => {
  const { text, problems } = fill(list.replace(/2026\d+/g, written), { ...second, studentId })
  expect([lastCells(text), problems]).toEqual([['Graded lab', '', ''], [expect.stringContaining(reason)]])
})

/** The text between the marks `<` and `>` is bytes in hexadecimal. */
const bytesOf = (text: string) =>
  Buffer.concat(text.split(/[<>]/).map((part, index) => Buffer.from(part, index % 2 === 0 ? 'ascii' : 'hex')))

const gbkList = bytesOf('<d1a7bac5>,<d0d5c3fb>\r\n202630100101,<d1a7c9fabcd7>\r\n')
const unicodeList = '学号,姓名\r\n202630100101,学生甲\r\n'

test.each([
  ['GBK', gbkList, 'gbk'],
  ['UTF-8', Buffer.from(unicodeList), undefined],
  [
    'UTF-8 with a byte order mark, which outranks a named encoding,',
    Buffer.from(`\uFEFF${unicodeList}`),
    'gbk',
  ],
  ['UTF-16', Buffer.from(`\uFEFF${unicodeList}`, 'utf16le'), undefined],
  ['UTF-16 without a byte order mark', Buffer.from(unicodeList, 'utf16le'), 'utf-16le'],
])('a list in %s is saved with its names and one byte order mark', (_, bytes, encoding) => {
  const path = join(scratchFolder(), 'list.csv')
  writeFileSync(path, bytes)
  const { text } = fillGradebook(readGradebookFile(path, encoding), [first], [lab], 'en')
  expect(forSpreadsheet(text)).toBe('\uFEFF学号,姓名,Graded lab\r\n202630100101,学生甲,7\r\n')
})

test('a named encoding reads Latin-1, and is refused for a list in UTF-8', () => {
  expect(decodeGradebook(bytesOf('M<fc>ller,2'), 'latin1')).toBe('\uFEFFMüller,2')
  expect(() => decodeGradebook(Buffer.from('Müller,2'), 'latin1')).toThrow('this file is valid UTF-8')
})

test.each([
  ['GBK', gbkList, /not valid UTF-8.*--encoding/],
  ['Windows-1252', bytesOf('Name,ID\nConcei<e7e3>o,1\n'), /line 2, column 7.*--encoding/],
  ['UTF-16 without its mark', Buffer.from('Name,ID', 'utf16le'), /UTF-16 without.*--encoding/],
  ['.xlsx', zipSync({ 'xl/workbook.xml': new Uint8Array() }), 'this is a workbook'],
  ['.xls', bytesOf('<d0cf11e0a1b11ae1>'), 'this is a workbook'],
  ['HTML', Buffer.from('\uFEFF<html><table><tr><td>学号'), 'this is a workbook'],
])('a list in %s is refused, with the cause', (_, bytes, cause) => {
  expect(() => decodeGradebook(bytes)).toThrow(cause)
})
