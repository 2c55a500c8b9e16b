/** Chinese translations of the messages about mappings, merged files and the readings of a log. */

export const logPhrases = {
  // Readings.
  'The verdict depends on {0}. Choose the reading that is true:': '结论取决于{0}。请选择符合实际的解读：',
  'The verdict may depend on {0}. Not all readings were checked; settle each question, for example:':
    '结论可能取决于{0}。未能检查所有解读；请逐一确定，例如：',
  '{0}, and on {1}': '{0}，以及{1}',
  'ok with {0}': '使用 {0} 时通过',
  'illegal with {0}': '使用 {0} 时违规',
  'unknown with {0}': '使用 {0} 时未知',
  'assumed {0}': '已假定 {0}',
  'assumed {0}; the other plausible readings are checked too': '已假定 {0}；其他合理的解读也会检查',
  'whether the column {0} holds the written values': '列 {0} 是否为写入的值',
  'This counterexample reads the log with {0}; every other plausible reading has one too.':
    '此反例按 {0} 解读日志；其他每种合理的解读也都有反例。',
  'what the column {0} holds': '列 {0} 的含义',
  'what the column {0} says about the outcome ({1})': '列 {0} 表示怎样的操作结果（{1}）',
  'what the result of {0} in the column {1} means ({2})': '列 {1} 中 {0} 的返回值的含义（{2}）',
  'whether the column {0} identifies the object': '列 {0} 是否标识对象',
  'whether the column {0} groups statements into transactions': '列 {0} 是否把语句组成事务',
  'whether the column {0} holds the value that {1} replaced': '列 {0} 是否为 {1} 所覆盖的旧值',
  'whether the column {0} holds the times of the events': '列 {0} 是否为事件的时间',
  'whether the column {0} holds the start or the end of an operation': '列 {0} 是操作的开始时间还是结束时间',
  'whether the maps in the column {0} name the key': '列 {0} 中的映射是否给出了键',
  'whether {0} and {1} are one value': '数值 {0} 与 {1} 是否为同一个值',
  'whether the lines or the timestamps give the order of events (time goes backwards in line {0})':
    '事件的先后以行序还是时间戳为准（第 {0} 行时间倒退）',
  'whether events with equal timestamps happened in the order of their lines (first in line {0})':
    '时间戳相同的事件是否按行序发生（首见于第 {0} 行）',
  'the other models that fit give the same verdict: {0}': '其他适用的模型给出相同的结论：{0}',
  'more than one model fits its operations, and their verdicts differ; choose one: {0}.':
    '有多个模型适用于其操作，且结论不同；请选择一个：{0}。',
  'the results 1 and 0 of a cas are read as true and false': 'cas 的返回值 1 和 0 按 true 和 false 读取',
  '{0} was written and {1} was read: the values differ only in type, which may be a fault of the recording.':
    '写入的是 {0}，读到的是 {1}：两者只是类型不同，可能是记录方式的问题。',
  'The history is consistent only if its keys held values before it began. Record the writes of those values.':
    '只有各键在历史开始前已有值，这段历史才是一致的。请把写入这些值的操作也记录下来。',
  'The initial value was not recorded. {0} explains the earlier operations, and no value explains these.':
    '初始值未被记录。{0} 能解释更早的操作，但任何初始值都无法解释这些操作。',

  // Mappings.
  '"{0}" is not a mapping, expected COLUMN=FIELD or COLUMN: VALUE=MEANING, for example who=process or "status: 200=ok, 503=info"':
    '"{0}" 不是映射，应为 列=字段 或 列: 值=含义，例如 who=process 或 "status: 200=ok, 503=info"',
  'this file exists; to add to a mapping, name it with --mapping too.':
    '此文件已存在；如要补充已有的映射，请同时用 --mapping 指定它。',
  'columns with these names, or --map {0} (the columns are {1})':
    '使用这些名称的列，或 --map {0}（现有的列：{1}）',
  'a mapping that describes the log, such as {0}': '描述该日志的映射，例如 {0}',
  'columns with these names, or --map {0}, with duration_ms in place of return for a duration (the columns are {1})':
    '使用这些名称的列，或 --map {0}；若该列是时长，用 duration_ms 代替 return（现有的列：{1}）',
  'The return times in this explanation include the clock skew of {0} ms.':
    '本说明中的返回时间已包含 {0} ms 的时钟偏差。',
  'The write of {0} by {1} was recorded as failed, which means that it had no effect.':
    '{1} 对 {0} 的写入被记录为失败，即没有生效。',
  'An update that returned the previous value is shown as a compare-and-set from that value.':
    '返回旧值的更新显示为从该值出发的比较并交换。',
  'Not decided: {0} returned true again in line {1}, with nothing left to change. If true means that it changed something, that is a violation. If it only means success, use {2}':
    '无法判定：{0} 在第 {1} 行再次返回 true，但已没有可改变的内容。如果 true 表示它改变了状态，这就是违规；如果只表示成功，请使用 {2}',
  '{0}, or else {1}': '{0}，或者 {1}',
  'every column that the mapping names (the columns are {0})': '映射中提到的每一列（现有的列：{0}）',
  '--map COLUMN={0} for the one that does, or COLUMN=ignore for each if none does':
    '用 --map COLUMN={0} 指定该列；如果都不是，则对每列使用 COLUMN=ignore',
  'one (choose it with {0} or {1})': '一列（用 {0} 或 {1} 选定）',
  'invoke, return, ok, fail or info, or a translation such as {0}':
    'invoke、return、ok、fail 或 info，或类似 {0} 的转换',
  'the value {0} of {1}, which the mapping lacks': '{1} 的值 {0} 不在映射中',
  'ok, fail or info for every value, as in {0}': '每个值都对应 ok、fail 或 info，例如 {0}',
  'the meaning {0} for a value of {1}': '{1} 的某个值被映射为 {0}',
  'ok, fail or info, or a column that holds f, type, key, value or output':
    'ok、fail 或 info，或者该列应是 f、type、key、value 或 output',
  '{0} Operations can be renamed with {1}': '{0}可以用 {1} 重命名操作',
  '{0} The log fits a model with {1}': '{0}使用 {1} 时，该日志符合某个模型',
  '{0} They may be in columns of their own, as with {1}': '{0}这两个值也可以各占一列，例如使用 {1}',
  'only the member {0} of this document was read': '只读取了此文档的成员 {0}',
  '{0} statements were grouped into {1} transactions': '{0} 条语句被组成 {1} 个事务',
  'the statement {0}': '语句 {0}',
  'read, write, append, begin, commit or abort': 'read、write、append、begin、commit 或 abort',

  // Times and several files.
  'the duration {0}': '时长 {0}',
  'no unit for {0}': '{0} 没有单位',
  'ns, us, ms or s, as in {0}': 'ns、us、ms 或 s，例如 {0}',
  'operations without times': '没有时间的操作',
  'times, for --clock-skew': '带时间的操作（--clock-skew 需要）',
  '{0} is out of range, expected 0 or more': '{0} 超出范围，应不小于 0',
  'a time in every event, to order them by time': '每个事件都有时间，以便按时间排序',
  'a time in every record, to merge the files': '每条记录都有时间，以便合并文件',
  'increasing indexes (--order times uses the timestamps, --order entries the order of the lines)':
    '递增的序号（--order times 按时间戳排序，--order entries 按行序）',
  'times on another scale than those of {0}': '时间的量级与 {0} 不同',
  'one clock and one unit in all files': '所有文件使用同一时钟和同一单位',
  'the same operations as in {0}': '与 {0} 相同的操作',
  'every file once': '每个文件只出现一次',
  '{0}, as in {1}': '{0}（与 {1} 一致）',
  'a log to merge with the other files': '可与其他文件合并的日志',
  'standard input cannot be merged with files, expected - alone': '标准输入不能与文件合并，- 应单独使用',
  'several files and --clock-skew need the timestamps, expected auto or times':
    '多个文件和 --clock-skew 需要时间戳，应为 auto 或 times',
  '{0} {0:file|files} merged by time, assuming that their clocks agree':
    '{0} 个文件已按时间合并，假定它们的时钟一致',
  '{0} {0:file|files} merged by time': '{0} 个文件已按时间合并',
  'intervals are longer by the clock skew of {0} ms': '各区间已按 {0} ms 的时钟偏差加长',
  'files without operations were skipped: {0}': '已跳过没有操作的文件：{0}',
  'line 1, column 1: found this file a second time, expected every file once.':
    '第 1 行第 1 列：此文件再次出现，每个文件应只出现一次。',
  'this folder has no history.edn and no logs, expected a file, a folder of .csv, .jsonl, .json or .edn files, or the folder of a Jepsen or Maelstrom test.':
    '此文件夹中既没有 history.edn 也没有日志，应为文件、含 .csv、.jsonl、.json 或 .edn 文件的文件夹，或 Jepsen、Maelstrom 测试的文件夹。',
}
