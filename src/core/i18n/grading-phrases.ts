/** Chinese for the messages of scoring, gradebooks and Gradescope. */
export const gradingPhrases: { readonly [english: string]: string } = {
  '{0} of {1} points': '{0} 分（满分 {1} 分）',
  '{0} of {1} points, {2} pending': '{0} 分（满分 {1} 分），{2} 分待评',
  'no points were entered for “{0}”, because its maximum in line {1}, "{2}", is not a number':
    '未填入“{0}”的分数，因为第 {1} 行的满分“{2}”不是数字',
  'There is no answer to {0}.': '{0} 没有作答。',
  'The last answer to {0} is wrong.': '{0} 的最后一次回答是错的。',
  'The run of {0} was edited and does not count.': '{0} 的运行被修改过，不计分。',
  'The same student id appears with another name in {0}.': '同一学号在 {0} 中对应另一个姓名。',
  'The same name appears in {0}. Without student ids, this may be one student or two.':
    '{0} 中有相同的姓名。缺少学号，无法确定是一名还是两名学生。',
  'not graded, because grading was stopped': '批改已停止，未评分',
  'student id': '学号',
  points: '得分',
  'points possible': '满分',
  'points pending': '待评分数',
  'reason for failing': '未通过的原因',
  pending: '待评',
  '{0}, points': '{0}，得分',
  '{0}, attempts': '{0}，尝试次数',
  'this zip archive is nested too deeply: extract it first': '这个 zip 压缩包嵌套过深：请先解压',
  'this zip archive is truncated, damaged or encrypted, or is not compressed with Deflate':
    '这个 zip 压缩包不完整、已损坏、已加密，或未使用 Deflate 压缩',
  'there is no such folder, expected one with labs': '没有这个文件夹，应为包含引导实验的文件夹',
  'there is no lab.json in this folder or its subfolders': '这个文件夹及其子文件夹中没有 lab.json',
  'cannot be combined with --json': '不能与 --json 同时使用',
  "needs --lab, the id of the assignment's lab": '需要用 --lab 指定作业对应的引导实验',
  'this submission is for another lab, “{0}”': '这份作业属于另一个实验“{0}”',
  'Found {0} valid submissions for “{1}”. Upload exactly one .handin file.':
    '找到 {0} 份“{1}”的有效作业。请上传且只上传一个 .handin 文件。',
  '{0} ({1} points, graded by the teacher)': '{0}（{1} 分，由教师评分）',
  'Full points require a correct first answer.': '第一次回答正确才能得满分。',
  'this is not a gradebook export, expected the columns Student and ID (Canvas), or first name, last name and email address (Moodle)':
    '这不是成绩册的导出文件，应有 Student 和 ID 列（Canvas），或名、姓和电子邮件地址列（Moodle）',
  'line {0} has an unclosed quote; export the gradebook again': '第 {0} 行的引号没有闭合；请重新导出成绩册',
  'line {0} has {1} cells, but the header has {2}; export the gradebook again':
    '第 {0} 行有 {1} 个单元格，而表头有 {2} 个；请重新导出成绩册',
  'it has no student id, and the name is not in the gradebook': '作业中没有学号，成绩册中也没有这个姓名',
  'it has no student id, and the name is on lines {0} of the gradebook':
    '作业中没有学号，而成绩册第 {0} 行都是这个姓名',
  'the id is on lines {0} of the gradebook': '成绩册第 {0} 行都是这个学号',
  'matched by id alone, to {0}': '仅凭学号匹配到 {0}',
  'the id belongs to {0}, but the name is on line {1} of the gradebook':
    '这个学号属于 {0}，而姓名在成绩册第 {1} 行',
  'neither the id nor the name is in the gradebook': '成绩册中没有这个学号，也没有这个姓名',
  'matched by name alone, because the gradebook has no student number for it':
    '仅凭姓名匹配，因为成绩册中这名学生没有学号',
  'the id is not in the gradebook, although the name is on line {0}':
    '成绩册中没有这个学号，但第 {0} 行有这个姓名',
  '{0} (line {1}) has no matching submission for “{2}”': '{0}（第 {1} 行）没有与之匹配的“{2}”作业',
  '{0} submissions match line {1} of the gradebook; remove those that do not count':
    '有 {0} 份作业匹配成绩册第 {1} 行；请移除不计分的作业',
  'no points were entered for “{0}”, because {1} columns have that name':
    '没有填入“{0}”的分数，因为有 {1} 列同名',
  'added the column “{0}”, out of {1} points': '已添加“{0}”列，满分 {1} 分',
  'filled in the column “{0}”, out of {1} points': '已填写“{0}”列，满分 {1} 分',
  'kept the grade {0}; the submission has {1} points, and {2} pending':
    '保留了原成绩 {0}；作业得 {1} 分，另有 {2} 分待评',
  'replaced the grade {0} with {1}': '已将成绩 {0} 改为 {1}',
  '{0} points for free text are pending and not included': '简答题的 {0} 分待评，尚未计入',
  'not entered ({0} of {1} points), because {2}': '未填入（{0} 分，满分 {1} 分），因为{2}',
}
