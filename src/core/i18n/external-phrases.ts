/** The Chinese of the `phrase` messages of the external driver. */
export const externalPhrases: { readonly [english: string]: string } = {
  '{0} runs as real processes, so it cannot be simulated, replayed, branched, shrunk or explored':
    '{0} 以真实进程运行，因此无法模拟、重放、分支、缩减或探索',
  '"external" is only for systems that run as real processes, expected live or simulated':
    '"external" 只适用于以真实进程运行的系统，应为 live 或 simulated',
  'not available for {0}, whose nodes are real processes': '不适用于 {0}，其节点是真实进程',
  '"{0}" cannot be injected into the real processes of {1}, expected one of {2}':
    '无法向 {1} 的真实进程注入 "{0}"，应为 {2} 之一',
  '"{0}" is not available for {1}, whose nodes are real processes': '"{0}" 不适用于 {1}，其节点是真实进程',
  'This experiment needs real processes. A command or endpoint in a file or link is never used: name it on the command line, see `faultline {0} --help`.':
    '此实验需要真实进程。文件或链接中的命令和端点一律不会被使用：请在命令行中指定，参见 `faultline {0} --help`。',
  'The web edition cannot start processes.': '网页版无法启动进程。',
  'A process cannot be paused on Windows, which has no SIGSTOP.': 'Windows 没有 SIGSTOP，无法暂停进程。',
  'The processes are still starting.': '进程仍在启动。',
  'Faultline cannot read the disk of a process.': 'Faultline 无法读取进程的磁盘。',
  'no such program.': '程序不存在。',
  'its first line names the interpreter {0}, which does not exist.': '其首行指定的解释器 {0} 不存在。',
  'not executable; try chmod +x.': '不可执行；请尝试 chmod +x。',
  'needs {0}, which is not on PATH.': '需要 {0}，但 PATH 中没有它。',
  'Python 3 was not found. Install it from python.org.': '未找到 Python 3。请从 python.org 安装。',
  'Node.js was not found. Install it from nodejs.org.': '未找到 Node.js。请从 nodejs.org 安装。',
  'A batch file cannot be given {0}: it contains %, a quote or a line break.':
    '无法将 {0} 传给批处理文件：其中含有 %、引号或换行符。',
  'cannot be started ({0}).': '无法启动（{0}）。',
  'Node {0} {1}.': '节点 {0} {1}。',
  'wrote {0} to its standard output, which is not JSON. Log to the standard error instead':
    '向标准输出写入了 {0}，这不是 JSON。日志请写到标准错误',
  'wrote {0} to its standard output, expected an object with src, dest and body':
    '向标准输出写入了 {0}，应为包含 src、dest 和 body 的对象',
  'wrote a message that is nested deeper than {0} levels': '写出了嵌套超过 {0} 层的消息',
  'did not answer {0} within {1} s. A reply needs in_reply_to and a line break, and must be flushed':
    '未在 {1} 秒内回复 {0}。回复需要包含 in_reply_to、以换行结尾，并刷新输出缓冲',
  'answered {0} with {1}, expected {2}': '对 {0} 的回复是 {1}，应为 {2}',
  'sent a message to {0}, expected a node ({1}), a client or one of {2}':
    '向 {0} 发送了消息，目标应为节点（{1}）、客户端或 {2} 之一',
  'Faultline does not support this flag of Maelstrom; see `faultline maelstrom test --help`.':
    'Faultline 不支持 Maelstrom 的这个选项；参见 `faultline maelstrom test --help`。',
  '{0} is a model of single objects, expected an isolation level such as strict-serializable':
    '{0} 是单对象一致性模型，应为隔离级别，例如 strict-serializable',
  'has no effect on {0}; as in Maelstrom, only the transactional workloads use it.':
    '对 {0} 不起作用；与 Maelstrom 一样，只有事务负载使用它。',
  'is empty, expected a program': '为空，应为一个程序',
  'the protocol is "{0}", expected "maelstrom"': '协议为 "{0}"，应为 "maelstrom"',
  '{0} is left out: a single node has no links to other nodes.':
    '已略去 {0}：单个节点与其他节点之间没有链路。',
  'only a Maelstrom test can name its nodes': '只有 Maelstrom 测试可以为节点命名',
  '{0} is named twice': '{0} 出现了两次',
  '{0} s is too short for a run of {1} s': '对于 {1} 秒的运行，{0} 秒太短',
  '"{0}" does not fit the Maelstrom workload {1}, expected "{2}"':
    '"{0}" 与 Maelstrom 负载 {1} 不符，应为 "{2}"',
  'exited with code {0}': '已退出，退出码为 {0}',
  'was killed by {0}': '被 {0} 终止',
  'wrote a line of more than {0} MiB to its standard output': '向标准输出写入了超过 {0} MiB 的一行',
  'has more than {0} MiB of input waiting: it does not read, or its peers send too fast':
    '积压了超过 {0} MiB 的输入：它没有读取，或其他节点发送过快',
  '{0} Its last lines:{1}': '{0}其最后几行输出：{1}',
  '{0} was not made by Faultline, so it is left as it is.': '{0} 不是 Faultline 创建的，因此保持原样。',
  'cannot write to {0} ({1}).': '无法写入 {0}（{1}）。',
  'test {0} of {1}': '第 {0} 次测试，共 {1} 次',
  'node logs, history and results: {0}': '节点日志、历史和结果：{0}',
  '{0} looks like a flag but begins with a typographic dash. As in Maelstrom, it is passed to the program and has no other effect; type two hyphens instead.':
    '{0} 看起来像选项，但以排版用的破折号开头。与 Maelstrom 一样，它只会被传给程序，没有其他作用；请改用两个连字符。',
  'no test has been saved here; run `faultline maelstrom test` first.':
    '这里还没有保存任何测试；请先运行 `faultline maelstrom test`。',
}
