/** Chinese translations of the errors about files, runs and requests, and of the command line's output for labs. */

export const filePhrases = {
  'Faultline is shutting down.': 'Faultline 正在关闭。',
  '{0}.': '{0}。',

  // Files and the machine.
  'there is not enough memory for this file.': '内存不足，无法处理此文件。',
  'This is not a Faultline progress file.': '这不是 Faultline 进度文件。',
  'This progress belongs to {0}, but the current student is {1}.': '此进度属于 {0}，但当前学生是 {1}。',
  'the disk is full; existing files were not changed.': '磁盘已满，原有内容没有改动。',
  'no permission to write here. Change the permissions, or use a copy in a writable folder.':
    '没有写入权限。请修改权限，或使用可写文件夹中的副本。',
  'this file or its folder does not exist or cannot be opened.': '这个文件或它的文件夹不存在，或无法打开。',
  'there is a file of this name, expected a folder.': '已有同名文件，应为文件夹。',
  'the write failed ({0}); existing files were not changed.': '写入失败（{0}），原有文件没有改动。',
  'this file is damaged: {0}.': '这个文件已损坏：{0}。',
  'another program is using this file. Close it there and try again.':
    '其他程序正在使用此文件。请在该程序中关闭后重试。',
  'this file is write-protected or open in another program.': '此文件为只读，或已在其他程序中打开。',
  'this file name is too long.': '文件名太长。',
  'this is a folder, expected a file.': '这是文件夹，应为文件。',
  'there is no such file.': '没有这个文件。',
  'another Faultline process is using this data folder. Close it, or choose another folder with --data.':
    '另一个 Faultline 进程正在使用这个数据文件夹。请关闭它，或用 --data 指定其他文件夹。',
  'Faultline needs Node 22.14 or newer, found {0}.': 'Faultline 需要 Node 22.14 或更新版本，当前为 {0}。',
  '{0} is not a port, expected a whole number from 0 to 65535': '{0} 不是端口号，应为 0 到 65535 的整数',
  'Port {0} is in use: choose another with --port, or omit --port to use any free port.':
    '端口 {0} 已被占用：请用 --port 换一个，或不指定以使用任意空闲端口。',
  'No browser could be started. Open that address in your browser.':
    '无法启动浏览器。请在浏览器中打开上面的地址。',
  'This user has no permission to listen on port {0}.': '当前用户无权监听端口 {0}。',
  'a custom model is executable code and can be loaded only from the command line.':
    '自定义模型是可执行代码，只能从命令行加载。',

  // Requests from the renderer.
  'There is no channel {0}.': '没有通道 {0}。',
  'The parameters are not JSON, expected a list.': '参数不是 JSON，应为列表。',
  'expected a list of {0} parameters': '应为 {0} 个参数的列表',
  'found {0} parameters, expected {1}': '有 {0} 个参数，应为 {1} 个',
  '{0} is not a run id, expected the name of a file in the run library':
    '{0} 不是运行 id，应为运行记录中的文件名',
  'There is no upload {0}: upload the file again.': '找不到上传 {0}：请重新上传文件。',

  // Links.
  'This experiment is too large for a link: export it as a file.':
    '这个实验太大，无法生成链接：请导出为文件。',
  'This link has {0} characters, but a Faultline link has at most {1}: ask the sender for a new one.':
    '这个链接有 {0} 个字符，而 Faultline 链接最多 {1} 个：请让发送者重新提供。',
  'This link was created by a newer version of Faultline: upgrade to open it.':
    '这个链接由更新版本的 Faultline 生成：请升级后再打开。',
  'This link is truncated or corrupted: copy the whole link again.':
    '这个链接不完整或已损坏：请重新完整复制。',
  'This run is too long to compute in advance: start it on the workbench.':
    '这次运行太长，无法预先计算：请在工作台上启动。',

  // The run in the workbench.
  'Live runs need threads and disk access, which the web edition does not have.':
    '实时运行需要线程和磁盘，网页版不支持。',
  'This live run has signed messages, which the web edition cannot replay.':
    '这次实时运行的消息带有签名，网页版无法重放。',
  stopped: '已停止',
  'The run was stopped.': '运行已停止。',
  'There is no run on the workbench: start one first.': '工作台上没有运行：请先启动一个。',
  'The run is {0}: cannot {1} now.': '运行处于 {0} 状态：现在不能{1}。',
  'A live run follows real time: only a simulated run can {0}.':
    '实时运行按真实时间进行：只有模拟运行才能{0}。',
  'The run has ended: its nodes have shut down.': '运行已结束：节点已关闭。',
  'The run has ended: it is too late to {0}.': '运行已结束：无法再{0}。',
  'inject a fault': '注入故障',
  'heal a fault': '解除故障',
  intervene: '干预',
  'do that': '这样做',
  'change the speed of': '改变速度',
  pause: '暂停',
  step: '单步执行',
  finish: '结束',
  'There is no active fault {0}.': '没有正在生效的故障 {0}。',
  'The run is not paused: pause it before stepping.': '运行没有暂停：请先暂停再单步执行。',
  'The workload has ended: no more faults or interventions are accepted.': '负载已结束：不再接受故障或干预。',
  'The intervention had no effect: {0}.': '干预没有生效：{0}。',
  '{0} has no table "{1}".': '{0} 没有表“{1}”。',

  // Run files and the library.
  'this is not a Faultline run file.': '这不是 Faultline 运行文件。',
  'this run file has format {0}, but this version reads formats up to {1}. Upgrade Faultline to open it.':
    '这个运行文件的格式为 {0}，当前版本最高支持 {1}。请升级 Faultline 后再打开。',
  'this run file is damaged or truncated.': '这个运行文件已损坏或不完整。',
  'this run file is damaged or truncated: {0}.': '这个运行文件已损坏或不完整：{0}。',
  'this run file is truncated: {0} events of {1}': '这个运行文件不完整：{1} 个事件中只有 {0} 个',
  'this run file is damaged: it has no {0}': '这个运行文件已损坏：没有 {0}',
  'this run is incomplete: Faultline exited while it was running':
    '这次运行不完整：Faultline 在运行途中退出了',
  'its tables are not those of a run file': '其中的表不是运行文件的表',
  'the content of this run file was changed: its hash does not match':
    '这个运行文件的内容被改动过：哈希值不符',
  'the events from {0} on were changed: their hash does not match': '从 {0} 起的事件被改动过：哈希值不符',
  'the index of the events from {0} on does not match them': '从 {0} 起的事件与其索引不符',
  '{0} is out of range, expected 1 to {1}': '{0} 超出范围，应为 1 到 {1}',
  '{0} is out of order, expected {1}': '{0} 次序不对，应为 {1}',
  '{0} is earlier than the previous event': '{0} 早于前一个事件',
  'operation {0} of {1} completes without an invocation': '{1} 的操作 {0} 已完成，却没有对应的调用',
  '{0} is in the future.': '{0} 是未来的时间。',
  'the library already has a different run with the id {0}.': '运行记录中已有另一个标识符为 {0} 的运行。',
  'There is no run {0} in the library.': '运行记录中没有 {0}。',
  'There is no run {0} in the trash.': '回收站中没有运行 {0}。',
  'the import was stopped.': '导入已停止。',
  'Loading this run exceeds the memory limit.': '加载这次运行超出了内存上限。',

  // Replays and branches.
  'Cannot branch at {0} s, expected a time from 0 s to before {1} s, when the workload ends.':
    '无法在 {0} 秒处创建分支，应从 0 秒起且早于负载结束的 {1} 秒。',
  'At {0} s the intervention has no target: {1}.': '在 {0} 秒处干预没有目标：{1}。',
  'This version of Faultline cannot replay this run: experiment.{0}.':
    '当前版本的 Faultline 无法重放这次运行：experiment.{0}。',

  // Histories.
  'The history is no longer open: open it again.': '这段历史已关闭：请重新打开。',
  'none is open': '没有打开的历史',
  'it was closed': '已关闭',
  'line {0}, column {1}: found invalid bytes, expected UTF-8 text.':
    '第 {0} 行第 {1} 列：有无效字节，应为 UTF-8 文本。',
  'line 1, column 1: found {0}.': '第 1 行第 1 列：这是{0}。',
  'line 1, column 1: found a run file, expected {0}.': '第 1 行第 1 列：这是运行文件，应为 {0}。',
  'a zip archive, expected a plain or gzipped history': ' zip 压缩包，应为未压缩或 gzip 压缩的历史',
  'a zstd archive, expected a plain or gzipped history': ' zstd 压缩包，应为未压缩或 gzip 压缩的历史',
  'this is not a run file (.faultline).': '这不是运行文件（.faultline）。',
  'this gzip archive is damaged: {0}.': '这个 gzip 压缩包已损坏：{0}。',
  'this gzip archive expands to more than {0} MB and more than {1} times its size. If it really is a history, decompress it first.':
    '这个 gzip 压缩包解压后超过 {0} MB，且超过自身大小的 {1} 倍。如果它确实是历史文件，请先解压。',
  'operation {0}': '操作 {0}',
  'line {0}': '第 {0} 行',
  'found {0} of {1}, which does not fit the model {2}: {3}.': '{1} 的 {0} 不符合模型 {2}：{3}。',
  'no model supports all its operations ({0}), expected those of one of {1}.':
    '没有模型支持其中的全部操作（{0}），应为 {1} 之一的操作。',
  'the model {0} has no check {1}, expected one of {2}': '模型 {0} 没有检查 {1}，应为 {2} 之一',
  'only the transactions check has isolation levels, and it does not apply to {0}':
    '只有 transactions 检查有隔离级别，而它不适用于 {0}',
  'the model {0} has a fixed initial value, expected none.': '模型 {0} 的初始值是固定的，不应指定。',
  'found {0}, but the initial value of the model {1} must be {2}.':
    '{0} 不符合要求：模型 {1} 的初始值应为 {2}。',
  'There is no sample {0}, expected one of {1}.': '没有示例 {0}，应为 {1} 之一。',
  '{0} is not a source, expected upload, sample or run': '{0} 不是来源，应为 upload、sample 或 run',
  'this history cannot be written as EDN: {0}.': '这段历史不能写成 EDN：{0}。',
  'this file exists; use --force to replace it.': '这个文件已存在，加上 --force 才会替换。',
  'this model cannot be loaded: {0}': '无法载入这个模型：{0}',
  'found no default export, expected a model.': '没有默认导出，应为一个模型。',
  'the default export is not a model: {0}.': '默认导出不是模型：{0}。',

  // Labs and submissions.
  'There is no lab {0}, expected one of {1}.': '没有实验 {0}，应为 {1} 之一。',
  'The lab {0} has no step {1}.': '实验 {0} 没有步骤 {1}。',
  'The step {0} of the lab {1} is of kind {2}, expected {3}.': '实验 {1} 的步骤 {0} 类型为 {2}，应为 {3}。',
  '{0} is not an answer': '{0} 不是答案',
  'this file is truncated: ask the student to submit it again': '这个文件不完整：请让学生重新提交',
  'this is not a lab submission': '这不是提交的实验作业',
  'this run has more than {0} events': '这次运行超过 {0} 个事件',
  'there is no run to submit yet.': '还没有可以提交的运行。',
  'Faultline exited during this run.': 'Faultline 在这次运行途中退出了。',
  '{0} Run this step again, then submit.': '{0}请重新运行这一步，然后提交。',
  'These runs belong to {0}: each student gets a different variant of this lab.':
    '这些运行属于{0}：每个学生拿到的是该实验的不同变体。',
  'there is no such folder, expected one with run files named by step.':
    '没有这个文件夹，应为一个含有按步骤命名的运行文件的文件夹。',
  'the lab {0} has no experiment {1}, expected {2}.': '实验 {0} 没有实验步骤 {1}，应为 {2}。',
  'cannot tell which lab this is; use --lab with one of {0}.':
    '无法确定是哪个实验，请用 --lab 指定 {0} 之一。',

  // The class report.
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
  '{0} of {1} answered wrongly at first, {2}, {3}: {4}': '{1} 人中有 {0} 人起初答错，{2}，{3}：{4}',
  'no answer in {0}': '{0} 中没有答案',
  'the answer "{0}" is right': '答案“{0}”正确',
  'the answer "{0}" is wrong': '答案“{0}”不正确',
  'there is no run file {0}': '没有运行文件 {0}',

  // Exploration.
  'A live run cannot be explored, expected a simulated run.': '实时运行无法进行状态空间探索，应为模拟运行。',
  '{0} s is outside this run, expected 0 to {1}.': '{0} 秒超出了这次运行的范围，应为 0 到 {1}。',
  'At {0} s a node is Byzantine, and exploration cannot enumerate its messages.':
    '{0} 秒时存在拜占庭节点，状态空间探索无法枚举它的消息。',
  '{0} is out of range, expected a whole number from {1} to {2}.': '{0} 超出范围，应为 {1} 到 {2} 的整数。',

  // The terminal.
  '{0} is out of range, expected seconds above 0': '{0} 超出范围，应为大于 0 的秒数',
  '{0} is out of range, expected at least 64 MiB': '{0} 超出范围，至少应为 64 MiB',
  'the extension does not name a format, expected .{0}, or --to':
    '扩展名没有指明格式，应为 .{0}，或使用 --to',
  'This is a run file, expected an experiment; see `faultline report`.':
    '这是运行文件，应为实验；见 `faultline report`。',
}
