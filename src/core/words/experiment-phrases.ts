/** Why values, experiments and labs are refused. */
export const experimentPhrases = {
  nothing: '空值',
  none: '无',
  nobody: '未署名者',
  '"{0}" does not exist, the last node is n{1}': '“{0}”不存在，最后一个节点是 n{1}',
  'scrubbing finds nothing without checksums, expected null or other disk.checks':
    '没有校验和，巡检什么也发现不了；应为 null，或改用其他 disk.checks',
  '"{0}" needs a disk, and with these settings the nodes of {1} have none':
    '“{0}”需要磁盘，而在这些设置下 {1} 的节点没有磁盘',
  'an object': '一个对象',
  'a list of {0}': '一个 {0} 项的列表',
  '{0} to {1}': '{0} 到 {1}',
  'one of {0}': '{0} 之一',

  // Any value.
  'missing, and it has no default': '缺少，而且没有默认值',
  'unknown key, {0}': '未知的键，{0}',
  'unknown key, expected one of {0}': '未知的键，应为 {0} 之一',
  'did you mean {0}?': '是否想写 {0}？',
  'expected no keys': '这里不应有键',
  'expected one of {0}': '应为 {0} 之一',
  'expected {0} to {1}': '应为 {0} 到 {1}',
  'expected a whole number from {0} to {1}': '应为 {0} 到 {1} 的整数',
  '{0} is not an object, expected {1}': '{0} 不是对象，应含有 {1}',
  '{0} is not an object': '{0} 不是对象',
  'a list is not an object': '列表不是对象',
  '{0} is not a list': '{0} 不是列表',
  'has {0} items, expected at most {1}': '有 {0} 项，最多应为 {1} 项',
  '{0} is not a text': '{0} 不是文本',
  'has {0} characters, expected {1} to {2}': '有 {0} 个字符，应为 {1} 到 {2} 个',
  'is too long, expected at most 100000 characters': '太长，最多应为 100000 个字符',
  '{0} is not a number, {1}': '{0} 不是数字，{1}',
  '{0} is not a number, expected {1} to {2}': '{0} 不是数字，应为 {1} 到 {2}',
  '{0} is not a number, expected a whole number': '{0} 不是数字，应为整数',
  '{0} is not a whole number, {1}': '{0} 不是整数，{1}',
  '{0} is not a whole number, expected {1} to {2}': '{0} 不是整数，应为 {1} 到 {2}',
  '{0} is out of range, {1}': '{0} 超出范围，{1}',
  '{0} is out of range, expected {1} to {2}': '{0} 超出范围，应为 {1} 到 {2}',
  '{0} is out of range, expected {1} to {2}{3}': '{0} 超出范围，应为 {1} 到 {2}{3}',
  '0 is out of range, expected more than 0 to 100000, or null for as fast as it goes':
    '0 超出范围，应大于 0 且不超过 100000，或为 null（尽可能快）',
  '{0} is not true or false': '{0} 不是 true 或 false',
  '{0} is not a text or a number': '{0} 不是文本或数字',
  '{0} is not a number, a text, true or false': '{0} 不是数字、文本、true 或 false',
  'expected a text, a number, true or false': '应为文本、数字、true 或 false',
  '{0} is no run, expected its cell and its seed': '{0} 不是一次运行，应为它的设置组合和种子',
  '{0} is no value of a setting, expected a number, a text, true, false or null':
    '{0} 不能作为设置的值，应为数字、文本、true、false 或 null',
  '{0} is not an id, expected letters, digits, points, dashes and underscores':
    '{0} 不是标识符，应由字母、数字、点、连字符和下划线组成',
  '{0} is not a date, expected one like 2026-01-31T12:00:00.000Z':
    '{0} 不是日期，应形如 2026-01-31T12:00:00.000Z',
  '{0} is not known': '{0} 未知',
  '{0} is not known, expected one of {1}': '{0} 未知，应为 {1} 之一',
  '{0} is not known, expected 1, the only format of this version': '{0} 未知，应为 1，即本版本唯一的格式',
  '{0} has no {1}': '{0} 没有 {1}',
  '"{0}" does not exist, expected {1}': '“{0}”不存在，应为 {1}',
  '"{0}" does not exist, expected one of {1}': '“{0}”不存在，应为 {1} 之一',
  '"{0}" does not exist, expected one of {1} for {2}': '“{0}”不存在，{2} 应为 {1} 之一',
  '"{0}" does not exist, expected {1} or one of {2}': '“{0}”不存在，应为 {1}，或 {2} 之一',

  // Experiments.
  'the experiment is a list, expected an object.': '这个实验是列表，应为对象。',
  'This is not JSON text.': '这不是 JSON 文本。',
  'This is not JSON text: {0}.': '这不是 JSON 文本：{0}。',
  '; "unsafe": true runs it anyway': '；加上 "unsafe": true 仍可运行',
  '"{0}" does not exist in {1}, expected null or one of {2}': '{1} 中没有“{0}”，应为 null 或 {2} 之一',
  '{0} is too many for a live run, a thread each, expected {1} to {2}; the simulated driver takes up to {3}':
    '{0} 个对真实运行来说太多（每个节点一个线程），应为 {1} 到 {2}；模拟运行最多 {3} 个',
  '"{0}" is not served by {1}, expected one of {2}': '{1} 不提供“{0}”，应为 {2} 之一',
  '{0} is shorter than one attempt (timeoutMs {1})': '{0} 短于一次尝试（timeoutMs 为 {1}）',
  '{0} is shorter than the first wait (backOffMs {1})': '{0} 短于第一次等待（backOffMs 为 {1}）',
  'all weights are 0, expected at least one above 0': '所有权重都是 0，至少应有一个大于 0',
  'the schedule cannot keep "{0}": {1}': '故障计划无法满足“{0}”：{1}',
  'empty, expected null for all or some of {0}': '为空，应为 null（全部），或 {0} 中的若干项',
  '"{0}" does not fit {1} with {2}, expected one of {3}': '“{0}”不适用于 {1} 的 {2}，应为 {3} 之一',
  'membership is one itself, expected null': 'membership 本身就是故障检测器，应为 null',
  '"{0}" is an order that {1} does not take, expected one of {2}': '{1} 不接受命令“{0}”，应为 {2} 之一',
  '{0} is not a time, expected milliseconds from 0 to {1} or null':
    '{0} 不是时间，应为 0 到 {1} 毫秒，或 null',
  '{0} is not a fault, expected an object with kind, atMs and untilMs':
    '{0} 不是故障，应为含有 kind、atMs 和 untilMs 的对象',
  '{0} is not a kind of fault, expected one of {1}': '{0} 不是故障类型，应为 {1} 之一',
  '{0} is not after atMs {1}': '{0} 不晚于 atMs {1}',
  'missing, a partition of shape {0} needs one': '缺少，{0} 形状的网络分区需要它',
  'missing, a partition of shape groups needs them': '缺少，groups 形状的网络分区需要它们',
  'empty, expected the nodes of at least one side': '为空，至少应有一侧的节点',
  '{0} needs at least {1} nodes, the experiment has {2}': '{0} 至少需要 {1} 个节点，这个实验有 {2} 个',
  '{0} stands in two groups, expected each node once': '{0} 出现在两组中，每个节点只应出现一次',
  '"{0}" does not exist, expected all, n1-n2, n1>n2 with {1}, or one of {2}':
    '“{0}”不存在，应为 all、n1-n2、n1>n2（节点为 {1}），或 {2} 之一',

  // What is done by hand, and branches.
  '{0} is not a deed, expected one of {1}': '{0} 不是手动操作，应为 {1} 之一',
  '{0} is not a command, expected one of transferLeadership, addMember, addLearner, removeMember, snapshot, promote':
    '{0} 不是命令，应为 transferLeadership、addMember、addLearner、removeMember、snapshot、promote 之一',
  '{0} is not an operation': '{0} 不是操作',
  '{0} is not a step, expected ["r", key, null], ["w", key, value] or ["append", key, value]':
    '{0} 不是步骤，应为 ["r", key, null]、["w", key, value] 或 ["append", key, value]',
  '{0} is nothing that can be done to a message, expected an object whose kind is hold, deliver, drop, delay, double or edit':
    '{0} 不是可对消息做的事，应为对象，其 kind 为 hold、deliver、drop、delay、double 或 edit',
  '{0} means no message, expected its number in the trace or a pattern like { "type": "AppendEntries", "to": "n3" }':
    '{0} 不指任何消息，应为它在记录中的编号，或形如 { "type": "AppendEntries", "to": "n3" } 的模式',
  'names no message or two of them, expected either message (on its way) or next (to come)':
    '没有指明消息，或指明了两个，应只有 message（途中的）或 next（之后的）',
  '{0} takes no "{1}", expected {2}': '{0} 不接受“{1}”，应为 {2}',
  'no command at all': '没有任何命令',
  '"configure" needs virtual time, expected another deed, or the simulated driver':
    '“configure”需要虚拟时间，应改用别的手动操作，或使用模拟运行',
  '"{0}" does not belong to {1}, expected one of {2}': '“{0}”不属于 {1}，应为 {2} 之一',
  '"{0}" does not belong to {1}, expected r or {2}': '“{0}”不属于 {1}，应为 r 或 {2}',
  '{0} lies before the moment of the branch, {1}': '{0} 早于分支的时刻 {1}',

  // Labs as teachers write them.
  '{0} (and {1} more)': '{0}（另有 {1} 处）',
  '{0} is missing': '缺少 {0} 的译文',
  "{0} is there, but the lab's title speaks {1} only": '有 {0} 的译文，但实验的标题只有 {1}',
  '{0} is HTML, expected Markdown; code stands between `': '{0} 是 HTML，应为 Markdown；代码写在 ` 之间',
  'empty, expected en, zh-CN or both': '为空，应为 en、zh-CN 或两者',
  '{0} is not known, expected 2, the format of this version': '{0} 未知，应为 2，即本版本的格式',
  "{0} is not a file of the lab's folder, expected a name without a path":
    '{0} 不是实验文件夹中的文件，应为不带路径的文件名',
  '{0} is not a kind of check, expected one of {1}': '{0} 不是检查类型，应为 {1} 之一',
  '{0} is not a kind of step, expected story, prediction, question, estimate, experiment, history or explanation':
    '{0} 不是步骤类型，应为 story、prediction、question、estimate、experiment、history 或 explanation',
  '{0} is not an experiment': '{0} 不是实验',
  'there is no preset {0}, see faultline presets': '没有预设 {0}，见 faultline presets',
  'there is no experiment, expected at least one': '没有实验步骤，至少应有一个',
  'expected either "sample" or "file"': '应为 "sample" 或 "file" 之一',
  '{0} lies beside the lab: put its whole folder among your labs':
    '{0} 是与实验放在一起的文件：请把整个文件夹放到你的实验中',
  '{0} does not exist': '{0} 不存在',
  '{0} is larger than {1} MB': '{0} 大于 {1} MB',
  'the app has a lab {0}, expected another id': '应用自带实验 {0}，请换一个 id',
  '"{0}", but its folder is called {1}: expected the same name': '“{0}”，但它的文件夹名为 {1}：两者应相同',
  'another step is called {0}': '另一个步骤也叫 {0}',
  '"{0}" is no experiment of this lab, expected {1}': '“{0}”不是本实验的实验步骤，应为 {1}',
  '"{0}" is no experiment before this one': '“{0}”不是在此之前的实验步骤',
  '"{0}" is no option, expected one of {1}': '“{0}”不是选项，应为 {1} 之一',
  'another option is called {0}': '另一个选项也叫 {0}',
  'the right option needs no refutation': '正确的选项不需要反驳',
  'missing; who chooses a wrong option is told why it is wrong': '缺少；要告诉选错的人错在哪里',
  '{0} is no number': '{0} 不是数字',
  'every run has a fact of that name, expected another one': '每次运行都有同名的数据，请换一个名称',
  'a ratio needs a step with "against": the run that this one is held against':
    'ratio 需要步骤带有 "against"，即用来对比的那次运行',
  'this is no number, and a check needs one': '这不是数字，而检查需要数字',
  '"{0}" is not made of such a run, expected any or one of {1}':
    '这样的运行没有“{0}”检查，应为 any 或 {1} 之一',
  '"{0}" does not exist, expected config.… of {1}': '“{0}”不存在，应为 config.…，其中可用 {1}',
  'which run is meant? Expected step.fact with a step of {0}':
    '指的是哪次运行？应写成 step.fact，其中步骤为 {0}',
  'there is no fact {0}, expected one of {1}': '没有数据 {0}，应为 {1} 之一',
  '"{0}" is written by no node, expected one of {1}': '没有节点会记录“{0}”，应为 {1} 之一',
  '"{0}" has no such field, expected one of {1}': '“{0}”没有这个字段，应为 {1} 之一',
  '{0} is no {1}': '{0} 不是 {1}',
  '"{0}" needs no field, expected sum, max or last': '“{0}”不需要字段，应为 sum、max 或 last',
  'missing; "{0}" is taken of a field, one of {1}': '缺少；“{0}”要取自一个字段，即 {1} 之一',
  '"{0}" has no field {1}, expected one of {2}': '“{0}”没有字段 {1}，应为 {2} 之一',
  '{0} of "{1}" is no number': '“{1}”的 {0} 不是数字',
  'missing, expected min, max or both': '缺少，应有 min、max 或两者',
  '{0} is above max, which is {1}': '{0} 大于 max，而 max 是 {1}',
}
