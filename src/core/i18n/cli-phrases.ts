/** Chinese translations of the command line's errors and output. */

export const cliPhrases = {
  'Expected either an event number or --at.': '应指定事件编号或 --at，二者取其一。',
  replaying: '正在重放',
  'is empty, expected a folder': '为空，应为文件夹',
  'interrupted; nothing was saved.': '已中断；未保存任何内容。',
  '{0} % of {1} events': '{1} 个事件的 {0} %',
  'see `faultline presets`': '见 `faultline presets`',
  '"{0}" is neither a file nor a preset; {1}': '“{0}”既不是文件也不是预设；{1}',
  '{0} states, depth {1}': '{0} 个状态，深度 {1}',
  'no run file was saved: the counterexample ends a fault or depends on timing, so no schedule is known to reproduce it.':
    '未保存运行文件：该反例会结束某个故障或依赖时序，没有已知的故障序列能重现它。',
  experiments: '实验',
  'the prerequisite lab {0} is not installed.': '尚未安装先修的引导实验 {0}。',
  'valid, {0} steps in {1}.': '有效，共 {0} 个步骤，语言为 {1}。',
  expected: '预期',
  paper: '论文',
  'fault model': '故障模型',
  quorum: '法定人数',
  'outside the fault model': '超出故障模型',
  'cluster size': '集群规模',
  '{0} to {1} nodes, {2} by default': '{0} 到 {1} 个节点，默认 {2} 个',
  workloads: '负载',
  'admin commands': '管理命令',
  configuration: '配置',
  'injected bugs (mutant)': '可注入的缺陷（mutant）',
  'caught by {0}': '由 {0} 发现',
  'saved {0}': '已保存 {0}',
  'skipped {0}': '已跳过 {0}',
  '"{0}" is not a number, expected one like 1000': '“{0}”不是数字，应形如 1000',
  '"{0}" has a comma, expected a decimal point and no thousands separator, for example {1}':
    '“{0}”含有逗号，应使用小数点且不加千位分隔符，例如 {1}',
  '"{0}" is not a valid value, expected for example {1}': '“{0}”不是有效的值，应形如 {1}',
  '"{0}" is not a number of seeds or a range, expected for example 100 or 1..100':
    '“{0}”不是种子的个数或范围，应形如 100 或 1..100',
  'this command starts at seed 1, expected {0} or 1..{1}': '此命令从种子 1 开始，应为 {0} 或 1..{1}',
  '"{0}" does not exist, {1}': '“{0}”不存在，{1}',
  'this file exists and is not a run file, so it is not overwritten; choose another name.':
    '该文件已存在且不是运行文件，因此不会覆盖；请换一个名称。',
  'this is not a regular file; choose another name.': '这不是普通文件；请换一个名称。',
  'this file exists and is not an earlier {0} report; use --force to overwrite it.':
    '该文件已存在且不是先前的 {0} 报告；如需覆盖请加上 --force。',
  'this is the input run, so it is not overwritten; choose another name.':
    '这是输入的运行文件，因此不会覆盖；请换一个名称。',
  'its folder does not exist or is not writable.': '其所在的文件夹不存在或不可写。',
  equal: '相同',
  '{0} of {1} replays, fingerprint {2}': '{0}/{1} 次重放，指纹 {2}',
  different: '不同',
  'This run has no branches.': '这次运行没有分支。',
  comparing: '正在比较',
  'The two runs are identical.': '两次运行完全相同。',
  run: '运行',
  'checks violated': '违反的检查',
  'searching for the point of no return, {0} %': '正在查找不可逆点，{0} %',
  'the command line cannot write PDF. Write an .html report and print it from a browser, or export the PDF in the app.':
    '命令行不能生成 PDF。请生成 .html 报告后在浏览器中打印，或在应用中导出 PDF。',
  'written as {0}, although its extension is {1}': '扩展名为 {1}，但按 {0} 格式写入',
  'the run so far can be saved with: {0}': '已运行的部分可用此命令保存：{0}',
  'this file exists and is not a saved random fault schedule, so it is not overwritten.':
    '此文件已存在，且不是已保存的随机故障序列，因此不会被覆盖。',
  'removed {0}, left by an unfinished simulated run': '已删除未完成的模拟运行留下的 {0}',
  'an earlier, unfinished run is saved in {0}': '此前未完成的运行已保存在 {0}',
  'interrupted; the run so far is saved in {0}': '已中断；已运行的部分保存在 {0}',
  '{0} The run cannot be checked; nothing was saved.': '{0} 无法检查这次运行；未保存任何内容。',
  'finishing, {0} s after the workload of {1} s, {2} events':
    '正在收尾，{1} 秒的负载已结束 {0} 秒，{2} 个事件',
  'running {0} of {1} s, {2} events': '正在运行 {0}/{1} 秒，{2} 个事件',
  'checking {0} events': '正在检查 {0} 个事件',
  '"{0}" is neither a run file nor the id of a saved run.': '“{0}”既不是运行文件，也不是已保存的运行的 id。',
  '{0} runs tried, smallest so far ({1})': '已尝试 {0} 次运行，目前最小的为（{1}）',
  '{0} still fails.': '{0} 仍然失败。',
  '{0} still fails, because {1} is violated.': '{0} 仍然失败，因为违反了 {1}。',
  original: '原始',
  minimised: '最小化后',
  ', message interventions {0}': '，{0} 次消息干预',
  'faults {0}, operations {1}, nodes {2}, clients {3}, {4} s{5}':
    '{0} 个故障，{1} 个操作，{2} 个节点，{3} 个客户端，{4} 秒{5}',
  'skipped; only the run files and answers.json directly in this folder are graded':
    '已跳过；只批改直接位于此文件夹中的运行文件和 answers.json',
  'has no effect on a folder of run files': '对运行文件的文件夹不起作用',
  'skipped; this is not a submission': '已跳过；这不是提交的作业',
  'No submissions were found. Folders of run files are graded one at a time.':
    '没有找到提交的作业。运行文件的文件夹每次只能批改一个。',
  'has no effect on submissions, which name their lab': '对提交的作业不起作用，作业中已注明所属的引导实验',
  'grading {0} of {1}: {2}': '正在批改 {0}/{1}：{2}',
  'the run was ended after {0} of {1} s because its history fills the memory; the result covers that part. Use a lower request rate or a larger --max-old-space-size in NODE_OPTIONS.':
    '历史占满了内存，运行在 {1} 秒中的第 {0} 秒提前结束；结果只涵盖这一部分。请降低请求速率，或在 NODE_OPTIONS 中加大 --max-old-space-size。',
  'there is no such file or folder.': '没有这个文件或文件夹。',
  '--deadline sets another one.': '可用 --deadline 指定其他时限。',
  'there is no fault "{0}"; faults are numbered f1, f2, … in order of time, and this experiment has {1}.':
    '没有故障“{0}”；故障按时间顺序编号为 f1、f2……，这个实验共有 {1} 个。',
}
