/** Why files, runs and requests are refused, and what the terminal says of labs. */
export const filePhrases = {
  'The lab is closing.': '实验室正在关闭。',
  '{0}.': '{0}。',

  // Files and the machine.
  'there is not enough memory for this file.': '内存不足，无法处理此文件。',
  'This is not a Faultline progress file.': '这不是 Faultline 进度文件。',
  'This progress belongs to {0}, but the current student is {1}.': '此进度属于 {0}，但当前学生是 {1}。',
  'the disk is full, nothing that was there was changed.': '磁盘已满，原有内容没有改动。',
  'no permission to write here. Change the permissions, or use a copy in a writable folder.':
    '没有写入权限。请修改权限，或使用可写文件夹中的副本。',
  'this file or its folder does not exist or cannot be opened.': '这个文件或它的文件夹不存在，或无法打开。',
  'there is a file of this name, expected a folder.': '已有同名文件，应为文件夹。',
  'the disk does not take it ({0}), nothing that was there was changed.':
    '磁盘无法写入（{0}），原有内容没有改动。',
  'this file is damaged: {0}.': '这个文件已损坏：{0}。',
  'another program is using this file. Close it there and try again.':
    '其他程序正在使用此文件。请在该程序中关闭后重试。',
  'this file is write-protected or open in another program.': '此文件为只读，或已在其他程序中打开。',
  'this name is too long for the disk.': '这个名称对磁盘来说太长。',
  'this is a folder, expected a file.': '这是文件夹，应为文件。',
  'there is no such file.': '没有这个文件。',
  'there is no such folder and no such file.': '没有这个文件夹，也没有这个文件。',
  'another Faultline is using this data folder, close it or name another folder with --data.':
    '另一个 Faultline 正在使用这个数据文件夹，请关闭它，或用 --data 指定别的文件夹。',
  'Faultline needs Node 22.14 or newer, found {0}.': 'Faultline 需要 Node 22.14 或更新版本，当前为 {0}。',
  '{0} is not a port, expected a whole number from 0 to 65535': '{0} 不是端口号，应为 0 到 65535 的整数',
  'Port {0} is in use: choose another one with --port, or none for any free port.':
    '端口 {0} 已被占用：请用 --port 换一个，或不指定以使用任意空闲端口。',
  'Port {0} may not be opened by this user.': '当前用户不能打开端口 {0}。',
  'a model of your own is a program, which only the terminal runs.': '自己的模型是程序，只有终端才能运行。',

  // Requests of the page.
  'There is no channel {0}.': '没有通道 {0}。',
  'The parameters are not JSON, expected a list.': '参数不是 JSON，应为列表。',
  'expected a list of {0} parameters': '应为 {0} 个参数的列表',
  'found {0} parameters, expected {1}': '有 {0} 个参数，应为 {1} 个',
  '{0} is not an id, expected the name of a file of the library': '{0} 不是标识符，应为运行记录中的文件名',
  'There is no upload {0}: begin it again.': '没有上传 {0}：请重新开始。',

  // Links.
  'Too much was done to this run for a link: take it home as a file.':
    '对这次运行做的改动太多，放不进链接：请把它存成文件。',
  'This link has {0} characters, and Faultline makes none with more than {1}: ask for it once more.':
    '这个链接有 {0} 个字符，而 Faultline 的链接不超过 {1} 个：请重新索取。',
  'This link comes from a newer Faultline: take the newest version to open it.':
    '这个链接来自更新的 Faultline：请用最新版本打开。',
  'This link was cut off or changed: copy all of it once more.': '这个链接被截断或改动过：请重新完整复制。',
  'This run is too long to be carried out at once: start it on the workbench.':
    '这次运行太长，无法一次完成：请在工作台上启动。',

  // The run on the bench.
  'Live nodes need threads and disks of their own, which only the app has.':
    '真实节点需要自己的线程和磁盘，只有应用才有。',
  'Live nodes signed their messages, which only the app can do again.':
    '真实节点对消息做了签名，只有应用才能重新生成。',
  stopped: '已停止',
  'The run was stopped.': '运行已停止。',
  'There is no run on the bench: start one first.': '工作台上没有运行：请先启动一个。',
  'The run is {0}: it is not the time to {1}.': '运行处于 {0} 状态：现在不能{1}。',
  'A live run keeps real time: only a simulated run can {0}.':
    '真实运行按真实时间进行：只有模拟运行才能{0}。',
  'The run has ended: its nodes are gone.': '运行已结束：它的节点已不在。',
  'The run has ended: it is too late to {0}.': '运行已结束：来不及{0}。',
  'inject a fault': '注入故障',
  'heal a fault': '解除故障',
  'do anything to it': '对它做任何操作',
  'do that': '这样做',
  'change the speed of': '改变速度',
  pause: '暂停',
  step: '单步执行',
  finish: '结束',
  'There is no active fault {0}.': '没有正在生效的故障 {0}。',
  'The run is not paused: pause it before stepping.': '运行没有暂停：请先暂停再单步执行。',
  'The working time is over: it is too late to do that.': '工作时间已过：来不及这样做。',
  'Nothing was done: {0}.': '没有执行任何操作：{0}。',
  '{0} has no table "{1}".': '{0} 没有表“{1}”。',

  // Run files and the library.
  'this is not a Faultline run file.': '这不是 Faultline 运行文件。',
  'this run file has format {0}, newer than this lab, which reads up to {1}. Upgrade Faultline to open it.':
    '这个运行文件的格式是 {0}，比本软件新，本软件最多能读 {1}。请升级 Faultline 后再打开。',
  'this run file is damaged or cut short.': '这个运行文件已损坏或不完整。',
  'this run file is damaged or cut short: {0}.': '这个运行文件已损坏或不完整：{0}。',
  'this run file is cut short: {0} events of {1}': '这个运行文件不完整：{1} 个事件中只有 {0} 个',
  'this run file is damaged: it has no {0}': '这个运行文件已损坏：没有 {0}',
  'this run has no end: the lab ended in the middle of it': '这次运行没有结尾：软件在运行途中退出了',
  'its tables are not those of a run file': '其中的表不是运行文件的表',
  'the content of this run file was changed: its hash does not match':
    '这个运行文件的内容被改动过：哈希值不符',
  'the events from {0} on were changed: their hash does not match': '从 {0} 起的事件被改动过：哈希值不符',
  'what it says of the events from {0} on does not fit them': '其中对 {0} 起的事件的说明与事件不符',
  '{0} is out of range, expected 1 to {1}': '{0} 超出范围，应为 1 到 {1}',
  '{0} is out of order, expected {1}': '{0} 次序不对，应为 {1}',
  '{0} lies before the event before it': '{0} 早于前一个事件',
  'operation {0} of {1} ends, but it never began': '{1} 的操作 {0} 结束了，但从未开始',
  '{0} lies in the future.': '{0} 在未来。',
  'another run with the id {0} is in the library already.': '运行记录中已有另一个标识符为 {0} 的运行。',
  'There is no run {0} in the library.': '运行记录中没有 {0}。',
  'There is no run {0} in the bin.': '回收站中没有运行 {0}。',
  'the import was stopped.': '导入已停止。',
  'This run needs more memory than the library has.': '这次运行需要的内存超出了可用范围。',
  '"{0}" is neither a run file nor the id of a run in the library.':
    '“{0}”既不是运行文件，也不是运行记录中的标识符。',

  // Runs that are carried out again.
  '{0} s is no moment to branch at, expected one from 0 s to before {1} s, when the working time of this run is over.':
    '不能在 {0} 秒处分支，应为 0 秒到 {1} 秒之前，那时这次运行的工作时间结束。',
  'At {0} s there is nothing to which this can be done: {1}.': '在 {0} 秒处没有对象可以这样做：{1}。',
  'This lab cannot carry this run out again: experiment.{0}.': '本软件无法重新执行这次运行：experiment.{0}。',

  // Histories.
  'The history is not open any more: open it again.': '这段历史已关闭：请重新打开。',
  'none is open': '没有打开的历史',
  'it was closed': '已关闭',
  'line {0}, column {1}: found bytes that are not UTF-8, expected a text in UTF-8.':
    '第 {0} 行第 {1} 列：有不是 UTF-8 的字节，应为 UTF-8 文本。',
  'line 1, column 1: found {0}.': '第 1 行第 1 列：这是{0}。',
  'line 1, column 1: found a run file, expected {0}.': '第 1 行第 1 列：这是运行文件，应为 {0}。',
  'UTF-16, expected a text in UTF-8': ' UTF-16，应为 UTF-8 文本',
  'a zip archive, expected the history itself, or gzip': ' zip 压缩包，应为历史本身，或 gzip',
  'a zstd archive, expected the history itself, or gzip': ' zstd 压缩包，应为历史本身，或 gzip',
  'found no run file (.faultline), expected one.': '这不是运行文件（.faultline），应为运行文件。',
  'this gzip archive is damaged: {0}.': '这个 gzip 压缩包已损坏：{0}。',
  'this gzip archive holds more than {0} MB and more than {1} times its own size, expected a recorded history. If it is one, unpack it first.':
    '这个 gzip 压缩包解压后超过 {0} MB，并超过自身大小的 {1} 倍，应为记录下来的历史。如果确实是，请先解压。',
  'operation {0}': '操作 {0}',
  'line {0}': '第 {0} 行',
  'found {0} of {1}, which does not fit the model {2}: {3}.': '{1} 的 {0} 不符合模型 {2}：{3}。',
  'no model knows all its operations ({0}), expected those of one of {1}.':
    '没有模型认识其中的全部操作（{0}），应为 {1} 之一的操作。',
  'more than one model fits its operations ({0}), expected one of {1} to be named as the model.':
    '不止一个模型符合其中的操作（{0}），请指定 {1} 之一作为模型。',
  'the model {0} has no check {1}, expected one of {2}': '模型 {0} 没有检查 {1}，应为 {2} 之一',
  'only the check transactions has levels, and of {0} it is not made':
    '只有 transactions 检查有级别，而 {0} 不做这项检查',
  'the model {0} always begins the same, expected none.': '模型 {0} 的初始值总是一样的，不应指定。',
  'found {0}, but the model {1} begins with {2}.': '{0} 不符合：模型 {1} 的初始值是 {2}。',
  'There is no sample {0}, expected one of {1}.': '没有示例 {0}，应为 {1} 之一。',
  '{0} is not a source, expected upload, sample or run': '{0} 不是来源，应为 upload、sample 或 run',
  'this history cannot be written as EDN: {0}.': '这段历史不能写成 EDN：{0}。',
  'this file exists, it is replaced only with --force.': '这个文件已存在，加上 --force 才会替换。',
  'this model cannot be loaded: {0}': '无法载入这个模型：{0}',
  'found no default export, expected a model.': '没有默认导出，应为一个模型。',
  'found no model: {0}.': '没有模型：{0}。',

  // Labs, and what learners hand in.
  'There is no lab {0}, expected one of {1}.': '没有实验 {0}，应为 {1} 之一。',
  'The lab {0} has no step {1}.': '实验 {0} 没有步骤 {1}。',
  'The step {0} of the lab {1} is of kind {2}, expected {3}.': '实验 {1} 的步骤 {0} 类型为 {2}，应为 {3}。',
  '{0} is not an answer': '{0} 不是答案',
  'this file is cut short: ask for it again': '这个文件不完整：请让对方重新提交',
  'this is not what a learner handed in for a lab': '这不是学生为实验提交的文件',
  '{0} is not known, expected 1: it is of a newer Faultline': '{0} 未知，应为 1：它来自更新版本的 Faultline',
  'this run has more than {0} events': '这次运行超过 {0} 个事件',
  'there is no run to hand in yet.': '还没有可以提交的运行。',
  'the lab ended in the middle of this run.': '软件在这次运行途中退出了。',
  '{0} Run this step once more, then hand in.': '{0}请重新运行这一步，然后提交。',
  'These are the runs of {0}: this lab is another one for everybody.':
    '这些是{0}的运行：这个实验对每个人都不同。',
  'there is no such folder, expected one with run files named by step.':
    '没有这个文件夹，应为一个含有按步骤命名的运行文件的文件夹。',
  'the lab {0} has no experiment {1}, expected {2}.': '实验 {0} 没有实验步骤 {1}，应为 {2}。',
  'it is not clear which lab this is, name it with --lab: one of {0}.':
    '不清楚这是哪个实验，请用 --lab 指定 {0} 之一。',

  // What a teacher reads of a class.
  'there is no lab {0} here yet.': '这里还没有实验 {0}。',
  'nothing is wrong. {0} steps in {1}.': '没有问题。{0} 个步骤，语言为 {1}。',
  file: '文件',
  student: '学生',
  lab: '实验',
  'handed in': '提交时间',
  passed: '通过',
  'not passed': '未通过',
  'steps passed': '通过的步骤',
  remarks: '备注',
  yes: '是',
  no: '否',
  '{0} of {1}': '{0}/{1}',
  '“{0}” ({1})': '“{0}”（{1}）',
  '{0}, first answer': '{0}，最初的答案',
  '{0}, last answer': '{0}，最后的答案',
  '{0} of {1} were wrong first, {2}, {3}: {4}': '{1} 人中有 {0} 人起初答错，{2}，{3}：{4}',
  'no answer in {0}': '{0} 中没有答案',
  'the answer "{0}" is right': '答案“{0}”正确',
  'the answer "{0}" is wrong': '答案“{0}”不正确',
  'there is no run file {0}': '没有运行文件 {0}',

  // Looking ahead.
  'This run had real threads, which cannot be tried in another order: expected a simulated run.':
    '这次运行使用真实线程，无法换一种顺序再试；应为模拟运行。',
  'There is no moment {0} s in this run, expected 0 to {1}.':
    '这次运行中没有 {0} 秒这个时刻，应为 0 到 {1}。',
  'At {0} s there is a traitor, and nobody can foresee what that will say.':
    '{0} 秒时有叛徒，没有人能预见它会说什么。',
  '{0} is out of range, expected a whole number from {1} to {2}.': '{0} 超出范围，应为 {1} 到 {2} 的整数。',

  // The terminal.
  'Expected the number of an event, or --at with a moment.': '应给出事件编号，或用 --at 指定时刻。',
  '{0} is out of range, expected seconds above 0': '{0} 超出范围，应为大于 0 的秒数',
  '{0} is out of range, expected at least 64 MiB': '{0} 超出范围，至少应为 64 MiB',
  '{0} is out of range, expected a whole number from 1 on.': '{0} 超出范围，应为 1 以上的整数。',
  'found no ending that names a form, expected .{0}, or --to': '扩展名没有指明格式，应为 .{0}，或使用 --to',
  'This is a run file, expected an experiment; see `faultline report`.':
    '这是运行文件，应为实验；见 `faultline report`。',
  '"{0}" is neither a file nor a preset, expected a file or one of {1}.':
    '“{0}”既不是文件，也不是预设，应为文件或 {1} 之一。',
  'This is no file that could be replaced.': '这不是可以替换的文件。',
  'this file exists and is not a run file, it stays as it is; choose another name.':
    '这个文件已存在，而且不是运行文件，因此保持原样；请换一个名称。',
  'this exists and is not a plain file, choose another name.': '已存在，而且不是普通文件，请换一个名称。',
  'this file exists and is no earlier {0} report, it is replaced only with --force.':
    '这个文件已存在，而且不是以前的 {0} 报告，加上 --force 才会替换。',
  'this is the run itself, it stays as it is; choose another name.':
    '这就是那次运行本身，因此保持原样；请换一个名称。',
  'no file can be written there, expected a folder that exists and can be written.':
    '那里不能写入文件，应为已存在且可写的文件夹。',
  '{0} The run cannot be judged, nothing was kept.': '{0}这次运行无法判定，没有保留任何内容。',
}
