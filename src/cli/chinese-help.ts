/** The help and commander's errors in Chinese. Loaded only for `--language zh-CN`. */
import { Help, type Command } from 'commander'
import { commandsOf } from './command-help.ts'

/** By `command`, `command --flag` or `command <argument>`; without the command for the usual meaning of a parameter. */
const descriptions: { readonly [key: string]: string } = {
  faultline: '容错分布式系统的桌面实验室。',
  '--version': '显示版本',
  '--data': '数据文件夹，存放运行记录和你自己的引导实验',
  '--language': '输出的语言',
  '--json': '输出 JSON',
  '--out': '将运行保存到此文件（.faultline）',
  '--at': '从运行开始算起的时间',
  '--verbose': '列出所有检查，包括已通过的',
  '--budget': '故障预算：随机故障不超出预算，违反活性会使运行失败',
  '--deadline': '更慢的请求计为不可用（默认：由无故障时的延迟推算）',
  '--swarm': '加入随机故障，其种类和频率由种子决定',
  '--seeds': '种子的个数或范围，例如 100 或 1..100',
  '--workers': '线程数（默认：每个核心一个）',
  '--queue': 'Redis 服务器，例如 redis://host:6379/0（密码：FAULTLINE_REDIS_PASSWORD）',
  '--generator': '1：设置不超过默认值；2：还包括更大的设置、客户端策略、快速重启和持续的分区',
  '--workload': '客户端负载；默认由种子选择，不含事务',
  '--disks': '同时注入磁盘故障',
  '--format': '历史的格式',
  '--keyed': '值是否为 jepsen.independent 的 [键 值] 对',
  '--order': '时间戳倒退时，按什么确定操作的先后',
  '--lenient': '接受被截断的文件，以及超时后继续操作的进程',
  '--memory': '读取和检查可用的内存',
  '--map': '指定列或字段的含义',
  '<experiment>': '实验文件（JSON）、协议文件（TypeScript）、预设的 id 或链接',
  '<run>': '运行文件，或应用中已保存的运行的 id',
  '<protocols>': '协议的 id（默认：全部）',
  '<file>': '历史文件（可用 gzip 压缩）或运行文件；- 表示标准输入',
  run: '运行一个实验，检查其历史和轨迹，并输出摘要。',
  'run --driver': '真实的线程和时间，或确定性模拟',
  'run --seed': '随机种子',
  'run --duration': '客户端发送请求的时长',
  'run --set': '覆盖一项设置，例如 nodes=3（可重复）',
  'run --endpoints': '针对你自己的集群运行 etcd 实验，不注入故障（以逗号分隔）',
  'run --user': '--endpoints 使用的 etcd 用户（默认：ETCDCTL_USER 和 ETCDCTL_PASSWORD）',
  test: '在随机故障序列下测试你自己的协议，并把第一个失败缩减为小的反例。',
  'test <protocol>': '协议文件（TypeScript 或 JavaScript）',
  'test --mutant': '注入该协议的这个缺陷',
  'test --set': '覆盖一项设置，例如 config.timeoutMs=50（可重复）',
  'test --keep-going': '遇到第一个失败的种子后继续',
  'test --sandbox': '只在沙箱中运行代码：较慢，但适用于不可信的文件',
  'test --watch': '每次保存文件后重新测试',
  'test --out': '将缩减后的失败保存到此文件（.faultline）',
  init: '生成入门协议，以及供编辑器使用的类型声明。从不覆盖文件。',
  'init <protocol>': '要写入的文件',
  'init --example': '从一个完整的示例开始',
  presets: '列出预设：针对经典故障的现成实验。',
  protocols: '列出各协议及其故障模型、设置和可注入的缺陷。',
  schema: '输出实验或引导实验文件的 JSON Schema，供编辑器补全。',
  'schema <kind>': '文件的种类',
  serve: '向本机的浏览器提供应用，并输出其地址。',
  'serve --port': '端口（默认：任一空闲端口）',
  'serve --run': '把此运行文件加入已保存的运行，并从它开始',
  'serve --open': '在默认浏览器中打开该地址',
  report: '导出一次运行的报告、指标或历史。',
  'report --format': '格式；默认由 --out 的扩展名决定，否则为 html',
  'report --out': '要写入的文件（默认：标准输出）',
  'report --force': '即使该文件不是先前的报告也覆盖',
  replay: '重放一次运行，并比较新旧轨迹。模拟运行按种子重复；实时运行则向各节点重新输入所记录的输入。',
  'replay --times': '重放次数',
  'replay --anyway': '即使运行由另一构建版本记录，也报告差异',
  moment: '显示完整记录的运行在某一时刻各节点的内存、日志、表和定时器，以及在途消息。',
  branches: '以树形列出一次运行的分支。',
  compare: '显示两次运行中第一个不同的事件，并列比较其指标。',
  'compare <other>': '与之比较的运行',
  causes: '将完整记录的运行中的一个事件追溯到引发它的请求、定时器或故障，并列出其后果。',
  'causes <event>': '事件的编号，见下文',
  'causes --at': '代替编号：到此时刻为止的最后一个协议决定',
  'causes --node': '与 --at 同用：此节点的最后一个决定',
  branch: '从某一时刻起带着一项改动继续已记录的运行，得到新的运行。',
  'branch --with': '包含改动的文件，见下文',
  shrink: '最小化有违反的运行：在同一检查仍然失败的前提下去掉故障、操作、节点、客户端和时间。',
  explore: '在模拟运行接下来若干事件的所有交错中搜索违反不变式的情形（有界模型检查）。',
  'explore --steps': '搜索深度（事件数）',
  'explore --crashes': '允许的崩溃次数',
  'explore --seconds': '搜索的时间上限',
  'explore --out': '将反例保存为运行文件（.faultline）',
  recover: '把被强行终止的运行的轨迹转为运行文件，并输出其路径。',
  'recover <file>': '`run --out` 或 `branch` 留下的 .partial 文件',
  campaign: '用每个种子和每种设置组合模拟一个实验，并报告均值及 95 % 置信区间。',
  'campaign --grid': '一项设置及其取值，例如 nodes=3,5,7（可重复）',
  'campaign --systems': '对这些协议分别运行相同的负载和故障',
  'compare --deadline': '按此时限测量两次运行（默认：两者各自时限中较长的一个）',
  'campaign --deadline': '所有单元格的可用性时限；默认取实验的时限，否则取各单元格默认值中的最大者',
  'campaign --out': '随时将结果保存到此文件，供 --resume 使用',
  'campaign --resume': '完成此文件中的批量实验并输出结果',
  'campaign --yes': '允许运行次数很多的批量实验',
  'campaign --plot': '要绘制的指标',
  'campaign --csv': '输出 CSV，每个单元格一行',
  'campaign --csv-runs': '输出 CSV，每次运行一行',
  'campaign-worker': '执行 Redis 队列上所有批量实验的任务，直到被中断。',
  storms: '在随机故障序列下运行未注入缺陷的各协议。',
  'storms --from': '--seeds 为个数时的第一个种子（默认：1）',
  storm: '重放一个随机故障序列，并输出其设置、故障和违反。',
  'storm <protocol>': '协议的 id',
  'storm <seed>': '随机种子',
  'storm --mutant': '注入此缺陷（见 `faultline protocols`）',
  'storm --out': '将故障序列保存为实验文件（.json）',
  detection: '在随机故障序列中注入每个缺陷，并报告哪项检查在哪个种子发现了它。',
  'detection --seeds': '每个缺陷最多尝试的种子数',
  'detection --out': '将表格写入此 Markdown 文件',
  detectors: '模拟故障检测器，将检测时间、误判和消息量与解析公式比较。',
  'detectors --nodes': '组的大小',
  'detectors --loss': '消息丢失率',
  'detectors --seeds': '每行的试验次数（大的组会少一些）',
  theory: '列出理论页面，或计算某一页的解析公式并与模拟运行比较。',
  'theory <page>': '理论页面的 id（默认：列出全部）',
  'theory --set': '设置一个参数，例如 n=5（可重复）',
  'theory --measure': '同时用模拟运行测量，并给出 95 % 置信区间',
  'theory --seeds': '每条曲线的运行次数（默认：因页面而异）',
  check: '检查一份已记录的历史。',
  'check --model': '对象模型（见 `faultline models`），或你自己的 ./model.mjs',
  'check --check': '要做的检查，以逗号分隔（默认：除需明确指定的以外全部）',
  'check --level': '检查事务所用的隔离级别',
  'check --initial': '每个对象的初始值',
  'check --budget': '检查的时间上限；届时未判定的结果为未知',
  convert: '将历史转换为其他格式，例如供 Jepsen 工具使用的 EDN。',
  'convert <out>': '要写入的文件；扩展名决定格式',
  'convert --to': '输出格式，不论扩展名',
  'convert --per-key': '为每个键写一个文件，供 Knossos 和 elle-cli 使用',
  'convert --force': '覆盖已有的文件',
  models: '列出对象模型及其操作和检查。',
  labs: '列出引导实验。',
  'labs check': '批改提交的作业：重放其中的每次模拟运行。',
  'labs check <paths>':
    '提交的作业（.handin），或其所在的文件夹和 zip 压缩包；或一个包含按步骤命名的运行文件和 answers.json 的文件夹',
  'labs check --lab': '运行文件所属的引导实验（默认：文件夹的名称），或 Gradescope 作业对应的引导实验',
  'labs check --labs': '同时使用此文件夹中的引导实验',
  'labs check --seeds': '用这些种子（如 101..200）代替引导实验自带的种子来测试编程步骤的代码',
  'labs check --gradebook': '输出填好分数的 Canvas 或 Moodle 成绩册导出文件',
  'labs check --gradescope': '为一份作业输出 Gradescope 的 results.json；需要 --lab',
  'labs check --csv': '输出 CSV，每份作业一行',
  maelstrom: '测试使用 Maelstrom 节点协议的程序。',
  'maelstrom test': '在 Maelstrom 负载下以多进程集群运行一个程序，并检查历史。',
  'maelstrom test --bin': '运行一个节点的程序',
  'maelstrom test <args>': '传给程序的参数，写在 -- 之后',
  'maelstrom test --workload': '负载',
  'maelstrom test --node-count': '运行的节点数',
  'maelstrom test --time-limit': '客户端发送请求的时长',
  'maelstrom test --rate': '所有客户端合计每秒大约发出的请求数',
  'maelstrom test --concurrency': '客户端数；2n 表示每个节点两个',
  'maelstrom test --latency': '服务器之间消息的平均延迟',
  'maelstrom test --latency-dist': '该延迟的分布',
  'maelstrom test --topology': '向广播节点建议的邻居',
  'maelstrom test --nemesis': '故障，以逗号分隔：partition, one-way, kill, pause, loss, duplicate',
  'maelstrom test --nemesis-interval': '故障开始与结束之间的平均时间',
  'maelstrom test --consistency-models': '要检查的隔离级别，以逗号分隔（默认：strict-serializable）',
  'maelstrom test --availability': '必须成功的操作比例：total，或 0 到 1',
  'maelstrom test --key-count': '同时使用的键数，用于 kafka 和事务',
  'maelstrom test --max-txn-length': '一个事务最多包含的微操作数',
  'maelstrom test --max-writes-per-key': '一个键写入多少次后停用',
  'maelstrom test --recovery-time': '最终读取前的静默期',
  'maelstrom test --seed': '操作和故障的种子（默认：随机）',
  'maelstrom test --experiment': '从此文件读取全部设置、故障和干预',
  'maelstrom test --log-stderr': '输出节点写到标准错误的内容',
  'labs check-file': '校验你编写的引导实验并运行其参考解答，输出每个问题及其位置。',
  'labs check-file <lab>': 'lab.json 或其文件夹',
}

const texts: { readonly [english: string]: string } = {
  'Usage:': '用法：',
  'Arguments:': '参数：',
  'Options:': '选项：',
  'Commands:': '命令：',
  'Examples:': '示例：',
  'Exit codes:': '退出码：',
  'Commands to test real processes:': '测试真实进程：',
  'Test a Maelstrom node program': '测试 Maelstrom 节点程序',
  'Run a program under a workload and check it': '在负载下运行程序并检查',
  'Commands to run experiments:': '运行实验：',
  'Commands to inspect and debug a run:': '查看和调试运行：',
  'Commands for your own protocol:': '你自己的协议：',
  'Write a starter protocol': '生成入门协议',
  'Test a protocol file under random faults': '在随机故障下测试协议文件',
  'Commands to run many seeds:': '运行大量种子：',
  'Commands to check histories:': '检查历史：',
  'Commands for teaching:': '教学：',
  'Commands for help:': '帮助：',
  'print this help': '显示此帮助',
  'Show the options and examples of a command': '显示一个命令的选项和示例',
  'Run an experiment or a preset and check it': '运行并检查一个实验或预设',
  'List the presets': '列出预设',
  'List the protocols, their settings and injected bugs': '列出协议及其设置和可注入的缺陷',
  'Print the JSON Schema of experiments or labs': '输出实验或引导实验的 JSON Schema',
  'Open the app in a browser': '在浏览器中打开应用',
  'Export a report or the history': '导出报告或历史',
  'Show the state of every node at one time': '显示某一时刻各节点的状态',
  'Show the causes and effects of an event': '显示一个事件的原因和后果',
  'Replay a run and compare the traces': '重放运行并比较轨迹',
  'Continue a run from one time with a change': '从某一时刻带着改动继续运行',
  'List the branches of a run': '列出运行的分支',
  'Compare two runs': '比较两次运行',
  'Minimise a run with a violation': '最小化有违反的运行',
  'Search the next events for a violation': '在接下来的事件中搜索违反',
  'Recover the trace of a killed run': '恢复被强行终止的运行的轨迹',
  'Run an experiment over seeds and a grid of settings': '按种子和设置网格批量运行实验',
  'Run campaign jobs from a Redis queue': '执行 Redis 队列中的批量实验任务',
  'Test the protocols under random fault schedules': '在随机故障序列下测试协议',
  'Replay one random fault schedule': '重放一个随机故障序列',
  'Measure which check catches which injected bug': '测量哪项检查能发现哪个注入的缺陷',
  'Measure failure detectors against their closed forms': '测量故障检测器并与解析公式比较',
  'Compare a closed form with simulated runs': '比较解析公式与模拟运行',
  'Check a history for linearizability and other guarantees': '检查历史的线性一致性等保证',
  'Convert a history to another format': '将历史转换为其他格式',
  'List the models and their checks': '列出模型及其检查',
  'List, validate and grade labs': '列出、校验和批改引导实验',
  'Grade submissions': '批改提交的作业',
  'Validate a lab that you wrote': '校验你编写的引导实验',
  '1 bad input': '1 输入有误',
  '0 all checks held, 2 a violation, 3 an unknown verdict': '0 所有检查通过，2 有违反，3 有未知的结论',
  '0 all checks held, 2 a violation, 3 an unknown verdict, 130 interrupted':
    '0 所有检查通过，2 有违反，3 有未知的结论，130 被中断',
  '0 the traces are equal, 2 they differ': '0 轨迹相同，2 轨迹不同',
  '0 no violation is reachable, 2 a counterexample, 3 the search hit a limit':
    '0 不可能出现违反，2 找到反例，3 搜索达到上限',
  '0 no violation, 2 a violation': '0 没有违反，2 有违反',
  '0 every bug was caught without a false alarm, 2 otherwise': '0 发现了所有缺陷且没有误报，2 其他情况',
  '0 everyone passed, 2 someone did not': '0 全部通过，2 有人未通过',
}

/** The text below the options, by command. */
export const notes: { readonly [command: string]: string } = {
  causes:
    '事件从 1 开始编号。编号出现在反例（`run --json`）、`replay` 和 `compare` 的输出，以及 `moment` 列出的在途消息旁。',
  explore:
    '搜索会尝试消息投递与丢失、定时器、重启以及分区和暂停结束的所有顺序。\n客户端不再发送新请求，每次写入都立即持久化。',
  campaign:
    '设置可以是实验中的任意路径，例如 nodes、config.electionTimeoutMs、workload.clients 或 faults[0].atMs。\nloss（百分比）和 delay（毫秒）在整次运行中作用于所有链路。每个种子与每种组合各运行一次。',
  branch: `改动是一个 JSON 对象，可包含以下任意字段。时间是从运行开始算起的毫秒数；可省略的时间默认为分支的时刻。
  faults      替换所有尚未开始的故障；[] 表示去掉它们
              [{"kind": "crash", "target": "n2", "atMs": 3000, "untilMs": 4000}]
  config      所有节点的新协议设置：{"heartbeatMs": 40}
  mutant      向所有节点注入的缺陷；null 表示去掉
  operations  额外的客户端操作：[{"client": "c1", "operation": {"f": "write", "key": "x", "value": 7}}]
  messages    干预一条在途消息（"message"：\`faultline moment\` 显示的编号）或之后的消息
              （"next"：type、from、to、members、skip、count；count 为 null 表示全部）
              [{"message": 812, "how": {"kind": "drop"}}]
              种类：hold、deliver、drop、delay（byMs）、double（重复发送，afterMs）、edit（members：字段的新值）
  timers      要触发的定时器：[{"node": "n2", "timer": "election"}]`,
}

const errors: readonly (readonly [RegExp, string])[] = [
  [/unknown command ('.*')/, '未知的命令 $1'],
  [/unknown option ('.*')/, '未知的选项 $1'],
  [/missing required argument ('.*')/, '缺少参数 $1'],
  [/required option ('.*') not specified/, '缺少选项 $1'],
  [/option ('.*') argument missing/, '选项 $1 缺少值'],
  [/option ('.*') cannot be used with option ('.*')/, '选项 $1 不能与 $2 同时使用'],
  [/too many arguments.*Expected (\d+) arguments? but got (\d+).*/, '参数过多：应为 $1 个，实际有 $2 个'],
  [/\(Did you mean (?:one of )?(.*)\?\)/, '（是否想输入 $1？）'],
]

export function translateText(english: string): string {
  return texts[english] ?? english
}

export function translateError(english: string): string {
  return errors.reduce((text, [pattern, chinese]) => text.replace(pattern, chinese), english)
}

/** Replaces the descriptions of all commands, options and arguments. */
export function translateCommands(program: Command): void {
  const translateExtras = (text: string): string =>
    text.replace(/(?<=\(|, )choices: /, '可选值：').replace(/(?<=\(|, )default: /, '默认：')
  const english = new Help()
  for (const [name, command] of [['faultline', program] as const, ...commandsOf(program)]) {
    const lookUp = (key: string): string | undefined => descriptions[`${name} ${key}`] ?? descriptions[key]
    command.description(descriptions[name] ?? command.description())
    for (const option of command.options) option.description = lookUp(option.long!) ?? option.description
    for (const one of command.registeredArguments)
      one.description = lookUp(`<${one.name()}>`) ?? one.description
    command.configureHelp({
      styleTitle: translateText,
      optionDescription: (option) => translateExtras(translateText(english.optionDescription(option))),
      argumentDescription: (argument) => translateExtras(english.argumentDescription(argument)),
    })
  }
}
