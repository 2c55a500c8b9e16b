/** Chinese translations of the errors and warnings for hand-written files. */

export const inputPhrases = {
  'the file is larger than the limit of {0} MB': '文件超过了 {0} MB 的上限',
  'the text is not valid {0}. Save the file as UTF-8.': '文本不是有效的 {0}。请将文件另存为 UTF-8。',
  'line {0}, column {1}': '第 {0} 行，第 {1} 列',
  'has no effect when {0} is {1}': '在 {0} 为 {1} 时不起作用',
  'has no effect, because it starts after the run ends at {0} s':
    '不起作用，因为它在运行结束（{0} 秒）之后才开始',
  '{0} and {1} more have no effect, because they start after the run ends at {2} s':
    '{0} 及另外 {1} 个故障不起作用，因为它们在运行结束（{2} 秒）之后才开始',
  'nested more than {0} levels deep': '嵌套超过 {0} 层',
  'duplicate key "{0}"': '键“{0}”重复',
  'the JSON ends before all brackets and quotes are closed': 'JSON 在括号和引号全部闭合之前就结束了',
  'the file is empty, expected JSON': '文件为空，应为 JSON',
  'the string has no closing quote; write a line break as \\n': '字符串缺少结束引号；换行应写作 \\n',
  'the comment is not closed': '注释没有闭合',
  'the string has an invalid escape; write a backslash as \\\\': '字符串中有无效的转义；反斜杠应写作 \\\\',
  'the string has a control character; write a tab as \\t': '字符串中有控制字符；制表符应写作 \\t',
  'a key in double quotes': '带双引号的键',
  'a colon': '冒号',
  'a comma': '逗号',
  'the end of the file': '文件结尾',
  'found {0}, expected {1}': '遇到 {0}，应为 {1}',
  'a JSON value': 'JSON 值',
  'found binary data, expected JSON': '遇到二进制数据，应为 JSON',
  'found a non-breaking or other special space, expected a plain space':
    '遇到不换行空格、全角空格等特殊空格，应为普通空格',
  'found {0}, expected straight double quotes (")': '遇到 {0}，应使用半角双引号（"）',
  'found {0}, expected ASCII punctuation': '遇到 {0}，应使用半角标点',
  'found {0}, expected true, false or null': '遇到 {0}，应为 true、false 或 null',
  'found {0}, expected JSON: keys and text need double quotes, and numbers take no unit':
    '遇到 {0}，应为 JSON：键和文本要加双引号，数字不能带单位',
  'found a Markdown code fence, expected only the JSON inside it':
    '遇到 Markdown 代码围栏，应只保留其中的 JSON',
  'a finite number': '有限的数',
  'omitted weights keep their defaults ({0}); set a weight to 0 to leave its operation out':
    '省略的权重保持默认值（{0}）；要排除某种操作，请把它的权重设为 0',
  '"{0}" is not a timer of {1}, expected one of {2}': '“{0}”不是 {1} 的定时器，应为 {2} 之一',
  '"{0}" is not a message type of {1}, expected one of {2}': '“{0}”不是 {1} 的消息类型，应为 {2} 之一',
}
