import { expect, test } from 'vitest'
import { formatText } from '../../../src/core/text/format.ts'
import { withComparisonRemarks } from '../../../src/core/lab/grading/class-table.ts'
import { fill, fillWith, grade } from './filled-gradebook.ts'
import { csvRows } from './generated-submissions.ts'

const canvas = `Student,ID,SIS User ID,SIS Login ID,Section,Graded lab (77),Current Score
,,,,,Manual Posting,
    Points Possible,,,,,10.00,(read only)
"001, Student",501,S1,one@example.edu,A,,80
"002, Student",502,S2,two@example.edu,A,,81
"002, Student",503,S3,three@example.edu,A,,82
`
const column = (text: string) =>
  csvRows(text)
    .slice(2)
    .map((row) => row['Graded lab (77)'])

test('two students with the same name are distinguished by any kind of id', () => {
  const grades = [
    grade('Student 002', 'THREE@example.edu', 3),
    grade('Student 002', 's2', 2),
    grade('student  001', null, 1),
  ]
  const { text, problems } = fill(canvas, ...grades)
  expect(text).toBe(canvas.replace(',,80', ',1,80').replace(',,81', ',2,81').replace(',,82', ',3,82'))
  expect(problems).toEqual([])
  expect(withComparisonRemarks(grades).flatMap(({ remarks }) => remarks)).toEqual([])
})

test.each([
  ['Student 002', null, 'it has no student id, and the name is on lines 5, 6 of the gradebook'],
  ['Student 009', null, 'it has no student id, and the name is not in the gradebook'],
  ['Student 009', 'S9', 'neither the id nor the name is in the gradebook'],
  ['Student 001', 'S9', 'the id is not in the gradebook, although the name is on line 4'],
  ['Student 001', 'S2', 'the id belongs to Student 002, but the name is on line 4 of the gradebook'],
])('%s with the id %s is not entered: %s', (name, id, reason) => {
  const { text, problems } = fill(canvas, grade(name, id, 7))
  expect(text).toBe(canvas)
  expect(problems).toEqual([expect.stringContaining(`(f7): not entered (7 of 10 points), because ${reason}`)])
})

test('a student without a submission is reported and gets no grade', () => {
  const { text, notes } = fill(canvas, grade('Student 001', 'S1', 0), grade('A nickname', 'S2', 2))
  expect(column(text)).toEqual(['0', '2', ''])
  expect(notes).toContain('no submission for “Graded lab” is entered for Student 002 (line 6)')
  expect(notes).toContain('A nickname [S2] (f2): matched by id alone, to Student 002')
})

test("a student's latest submission counts, regardless of file order", () => {
  const [earlier, later] = [grade('Student 001', 'S1', 9), grade('Student 001', 'S1', 4)]
  expect(column(fill(canvas, later, earlier).text)).toEqual(['4', '', ''])
})

test.each([
  [grade('Student 001', null, 1), grade('Student 001', null, 2), 'this may be one student or two'],
  [
    grade('Student 001', 'S1', 1),
    grade('Student 009', 'S1', 2),
    'The same student id appears with another name',
  ],
])('two submissions that may belong to different students do not replace each other', (a, b, remark) => {
  const { text, problems } = fill(canvas, a, b)
  expect(text).toBe(canvas)
  expect(problems).toEqual(Array(2).fill(expect.stringContaining('2 submissions match line 4')))
  for (const { remarks } of withComparisonRemarks([a, b]))
    expect(formatText(remarks[0]!, 'en')).toContain(remark)
})

test("points are scaled to the column's maximum", () => {
  expect(column(fill(canvas.replace('10.00', '25'), grade('Student 001', 'S1', 7)).text)[0]).toBe('17.5')
})

test.each([
  ['3', 0, '7', 'replaced the grade 3 with 7'],
  ['EX', 0, 'EX', 'kept the grade EX'],
  ['EX', 3, 'EX', 'kept the grade EX'],
])('a cell with "%s" and %d pending points becomes %s', (before, pointsPending, after, note) => {
  const { text, notes } = fill(
    canvas.replace(',,80', `,${before},80`),
    grade('Student 001', 'S1', 7, { pointsPending }),
  )
  expect(column(text)[0]).toBe(after)
  expect(notes).toContainEqual(expect.stringContaining(note))
})

test('a BOM, semicolons, CRLF, quotes and decimal commas are kept, and each lab gets a column', () => {
  const lines = [
    '\uFEFF"First name";"Last name";"ID number";"Email address";"Assignment: Graded lab (Real)";"Quiz (Feedback)";Total',
    'Student;001;;one@example.edu;-;"Said ""a;b""\r\non two lines";1,50',
    '=1+1;"002";007;two@example.edu;-;;2,00',
  ]
  const { text, problems } = fillWith(
    { outOf: 10 },
    lines.join('\r\n'),
    grade('Student 001', 'S1', 7.5),
    grade('=1+1 002', '007', 4, { lab: 'other' }),
  )
  expect(text).toBe(
    [`${lines[0]};other`, `${lines[1]!.replace(';-;', ';"7,5";')};`, `${lines[2]};4`].join('\r\n'),
  )
  expect(problems).toEqual([])
})

test('reordered columns, non-breaking spaces and full-width brackets do not hide the maximum', () => {
  const exportWith = (cell: string) =>
    `ID,Student,Graded\u00a0lab（77）\n,Points\u00a0Possible,20\n501,"001, Student",${cell}\n`
  expect(fill(exportWith(''), grade('Student 001', '501', 7)).text).toBe(exportWith('14'))
})

test('a new Canvas column gets a Points Possible value', () => {
  const { text } = fill(canvas.replace('Graded lab', 'Essay'), grade('Student 001', 'S1', 7))
  expect(csvRows(text).map((row) => row['Graded lab'])).toEqual(['', '10', '7', '', ''])
})

test('a translated Moodle export is matched, with the family name first', () => {
  const { text } = fillWith(
    { outOf: 10 },
    '名,姓,学号,电子邮件\n甲,学生,,a@example.edu\n',
    grade('学生甲', null, 7),
  )
  expect(text).toBe('名,姓,学号,电子邮件,Graded lab\n甲,学生,,a@example.edu,7\n')
})

test.each([
  ['', 'not a gradebook export'],
  ['a,b\n1,2\n', 'not a gradebook export'],
  [canvas.slice(0, -8), 'line 6 has 4 cells, but the header has 7'],
  [canvas.replace('two@', '"two@'), 'line 5 has an unclosed quote'],
])('an invalid or truncated gradebook is rejected (%#)', (text, message) => {
  expect(() => fill(text)).toThrow(message)
})

test('a list of sections such as 1,2 does not make the decimal separator a comma', () => {
  const head = 'Student,ID,SIS User ID,SIS Login ID,Section,Graded lab (77)\nPoints Possible,,,,,10.00\n'
  const { text } = fill(`${head}Student 001,1,S1,one,"1,2",\n`, grade('Student 001', 'S1', 7.5))
  expect(text).toBe(`${head}Student 001,1,S1,one,"1,2",7.5\n`)
})

test.each(['2.0E+01', '２０', '20,00'])('a maximum written as %s scales the points', (maximum) => {
  const { text } = fill(canvas.replace('10.00', `"${maximum}"`), grade('Student 001', 'S1', 7))
  expect(text).toContain('one@example.edu,A,14,')
})

test.each(['n/a', '#REF!', 'about 20'])('a column whose maximum is %s is left as it is', (maximum) => {
  const before = canvas.replace('10.00', maximum)
  expect(fill(before, grade('Student 001', 'S1', 7))).toMatchObject({
    text: before,
    problems: [
      `no points were entered for “Graded lab”, because its maximum in line 3, "${maximum}", is not a number`,
    ],
  })
})

test('the latest submission counts, regardless of the time zone of its timestamp', () => {
  const earlier = grade('Student 001', 'S1', 3, { madeAt: '2026-01-02T08:00:00+05:30' })
  const later = grade('Student 001', 'S1', 7, { madeAt: '2026-01-02T03:00:00.000Z' })
  expect(fill(canvas, later, earlier).text).toContain('one@example.edu,A,7,')
})

const seven = grade('Student 001', 'S1', 7)
const moodle = (headings: string, cells: string) =>
  `名,姓,学号,电子邮件,${headings}\nStudent,001,S1,a@example.edu,${cells}\n`

test.each([
  ['Lab 6: Graded lab (4711)', '-', '7'],
  ['作业：Graded lab (实数),作业：Graded lab (反馈)', '-,', '7,'],
  ['Aufgabe: Graded lab (Prozent),Aufgabe: Graded lab (Punkte)', '0.00 %,-', '0.00 %,7'],
  ['Graded lab retake (2),Graded lab (1),Graded lab Current Score', ',,', ',7,'],
])("the lab's column is found among %s", (headings, before, after) => {
  expect(fillWith({ outOf: 10 }, moodle(headings, before), seven)).toMatchObject({
    text: moodle(headings, after),
    problems: [],
  })
})

test.each(['Ungraded labs (1)', 'Graded labs (1)', 'Quiz on graded (1)'])(
  '%s is not taken for the lab',
  (heading) => {
    expect(fillWith({ outOf: 10 }, moodle(heading, '3'), seven).text).toBe(
      moodle(`${heading},Graded lab`, '3,7'),
    )
  },
)

test.each([
  [{}, 'A: Graded lab,B: Graded lab', '-,-', '2 columns match: “A: Graded lab”, “B: Graded lab”'],
  [{ outOf: 10 }, 'Quiz: Graded lab', '3', 'the cell has the grade 3, which may be of another assignment'],
  [{}, 'Graded lab', '-', 'states no maximum for “Graded lab”; give it with --out-of'],
  [{}, 'Essay', '-', 'states no maximum for “Graded lab”; give it with --out-of'],
  [
    { column: 'Lab 1' },
    'Lab 12 (5)',
    '-',
    'no column for points is named “Lab 1”; the gradebook has “Lab 12 (5)”',
  ],
  [{ column: '学号' }, 'Lab', '-', 'no column for points is named'],
])('with %j, nothing is entered under %s', (options, headings, cells, problem) => {
  expect(fillWith(options, moodle(headings, cells), seven)).toMatchObject({
    text: moodle(headings, cells),
    problems: [expect.stringContaining(problem)],
  })
})

test('a column that the teacher names is filled in, out of the maximum that they give', () => {
  const headings = 'Lab 1 (4),Lab 1 retake (5),Graded lab (6)'
  const { text } = fillWith({ column: 'lab 1', outOf: 100 }, moodle(headings, '85,-,-'), seven)
  expect(text).toBe(moodle(headings, '70,-,-'))
})

test.each(['', '0'])('a column whose maximum is "%s" is filled in only with a given one', (maximum) => {
  const before = canvas.replace('10.00', maximum)
  expect(fill(before, seven)).toMatchObject({
    text: before,
    problems: [expect.stringContaining('states no maximum')],
  })
  expect(column(fillWith({ outOf: 100 }, before, seven).text)[0]).toBe('70')
})

test.each(['', '2', '7', '9.5'])('a cell with "%s" stays as it is while points are pending', (cell) => {
  const before = canvas.replace(',,80', `,${cell},80`)
  expect(fill(before, { ...seven, pointsPending: 3 })).toMatchObject({
    text: before,
    problems: [expect.stringContaining('3 points for free text are pending')],
  })
})

test('a submission after a change of name replaces the earlier one, in either order', () => {
  const earlier = grade('Studnet 001', 'S1', 3)
  const later = grade('Student 001', 'S1', 7, { drawnFor: { runs: 'Studnet 001' } })
  for (const grades of [
    [earlier, later],
    [later, earlier],
  ]) {
    const { text, problems } = fill(canvas, ...grades)
    expect([column(text)[0], problems]).toEqual(['7', []])
  }
})

test("runs that were made under a classmate's name are not entered", () => {
  expect(fill(canvas, { ...seven, drawnFor: { runs: 'Student 002' } })).toMatchObject({
    text: canvas,
    problems: [expect.stringContaining('its runs were made under the name Student 002')],
  })
})

const worksheet =
  'Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n' +
  'Participant 71,Student 001,S1,Submitted,GRADE,100.00,Yes,-\n'

test.each([
  [worksheet, '70'],
  [`Grades,,,,,,,\n${worksheet}`, '70'],
  [`${worksheet}Average,,,,3,,,\n`, '70'],
  [
    'ID,Name,E-Mail,Status,Bewertung,Bestwertung,Änderbar\nTeilnehmer/in71,Student 001,a@example.edu,Abgegeben,GRADE,20,Ja\nMittel,,,,3,,\n',
    '14',
  ],
  [
    '标识符,全名,学号,电子邮件,状态,成绩,最高成绩,能否改分,最后修改\n参与者71,Student 001,1001,a@example.edu,已提交,GRADE,50.00,是,-\n',
    '35',
  ],
  [
    'ID;Name;Status;Gruppe;Bewertung;Bestwertung;Stand;Änderbar\nTeilnehmer/in71;Student 001;Abgegeben;A;GRADE;2,50;Offen;Ja\n',
    '"1,75"',
  ],
])("a Moodle worksheet's grade is scaled to its maximum (%#)", (sheet, expected) => {
  expect(fill(sheet.replace('GRADE', ''), grade('Student 001', null, 7))).toMatchObject({
    text: sheet.replace('GRADE', expected),
    notes: [expect.stringMatching(/“(Grade|成绩|Bewertung)”/)],
    problems: [],
  })
})

test.each([
  worksheet.replace('100.00', ''),
  worksheet.replace('Maximum grade', 'Scale').replace('100.00', '"Fail\nPass"'),
  'ID,Name,E-Mail,Status,Bewertung,Skala,Änderbar\nTeilnehmer/in71,Student 001,a@example.edu,Abgegeben,,"Nein\nJa",Ja\n',
])('a worksheet without a numeric maximum is refused (%#)', (sheet) => {
  expect(() => fill(sheet)).toThrow('do not have one numeric maximum grade')
})

test('a locked grade in a worksheet is reported, because Moodle would ignore it', () => {
  const text = worksheet.replace('GRADE', '').replace('Yes', 'No')
  expect(fill(text, seven)).toMatchObject({ text, problems: [expect.stringContaining('line 2 is locked')] })
})

test('a worksheet takes one lab, and the submissions for another are reported', () => {
  const [text, other] = [worksheet.replace('GRADE', ''), grade('Student 001', 'S1', 2, { lab: 'other' })]
  expect(fill(text, seven, other)).toMatchObject({
    text,
    problems: [expect.stringContaining('several labs')],
  })
  expect(fillWith({ lab: 'graded' }, text, seven, other)).toMatchObject({
    text: worksheet.replace('GRADE', '70'),
    problems: [expect.stringContaining('this submission is for another lab')],
  })
})
