/** Why campaigns, storms and looks into recorded runs are refused. */
export const campaignPhrases = {
  'with --queue each campaign-worker has its own, expected one of the two':
    '使用 --queue 时每个 campaign-worker 各有自己的设置，两者只应有其一',
  'missing, expected a file, a preset or --systems': '缺少，应为文件、预设或 --systems',
  '{0} runs would take about {1} here, expected at most {2}, or --yes.':
    '{0} 次运行在这里大约需要 {1}，最多应为 {2} 次，或加上 --yes。',
  '{0} runs would take about {1} here, expected --yes and a grid of at most {2} cells.':
    '{0} 次运行在这里大约需要 {1}，应加上 --yes，且网格最多为 {2} 格。',
  'the file has its experiment, seeds and settings, expected no others beside it.':
    '文件中已有实验、种子和设置，不应再指定别的。',
  '"{0}" is no range, expected one like 1..100': '“{0}”不是范围，应形如 1..100',
  '{0}..{1} is no range, expected two whole numbers from 0, like 1..100':
    '{0}..{1} 不是范围，应为两个从 0 起的整数，形如 1..100',
  '{0} is out of range, expected a whole number from 0': '{0} 超出范围，应为从 0 起的整数',
  '{0} is out of range, expected a whole number from 1': '{0} 超出范围，应为从 1 起的整数',
  '{0} is out of range, expected a whole number from 1 to 256': '{0} 超出范围，应为 1 到 256 的整数',
  '{0} is out of range, expected a whole number from 1 to 1000': '{0} 超出范围，应为 1 到 1000 的整数',
  '{0} is out of range, expected 0 to 90 percent': '{0} 超出范围，应为百分之 0 到 90',
  '{0} is out of range, expected 0 to {1} {2}': '{0} 超出范围，应为 0 到 {1} {2}',
  'this file exists and is no detection table, it stays as it is.':
    '这个文件已存在，而且不是检测表，因此保持原样。',
  'is no campaign, expected a file that was written with campaign --out':
    '不是批量运行，应为用 campaign --out 写出的文件',
  'There is no campaign: start one first.': '没有批量运行：请先启动一个。',
  'this file exists and stays as it is; a campaign in it goes on with --resume.':
    '这个文件已存在，因此保持原样；其中的批量运行可用 --resume 继续。',
  'has {0} entries, expected one for each of the {1} runs': '有 {0} 项，应与 {1} 次运行一一对应',
  'the grid varies deadlineMs, expected only one of the two': '网格已在改变 deadlineMs，两者只能选其一',
  '"{0}" is no cell of the campaign': '“{0}”不是这次批量运行中的一格',
  'has {0} cells, expected at most {1}': '有 {0} 格，最多应为 {1} 格',
  '{0} (with {1})': '{0}（使用 {1}）',
  'every seed of a campaign is simulated, expected another setting':
    '批量运行的每个种子都是模拟运行，应为别的设置',
  'stands in the grid twice, expected all its values together': '在网格中出现两次，它的值应写在一起',
  'has a value twice, expected each once': '有重复的值，每个值只应出现一次',
  '"{0}" sets nothing, expected a setting and its values, like nodes=3,5,7':
    '“{0}”没有设置任何内容，应为设置和它的值，形如 nodes=3,5,7',
  'has {0} values, expected one': '有 {0} 个值，应为一个',
  '"{0}" is no setting, expected one like nodes, workload.clients or faults[0].atMs':
    '“{0}”不是设置，应形如 nodes、workload.clients 或 faults[0].atMs',
  'does not exist, the experiment has {0} of them': '不存在，实验中共有 {0} 个',
  '"{0}" is not served, expected one of {1}': '不提供“{0}”，应为 {1} 之一',
  '"{0}" does not exist in {1}, expected one of {2}': '{1} 中没有“{0}”，应为 {2} 之一',

  // Campaigns past one machine.
  'is no address of a Redis, expected one like redis://localhost:6379/0 or redis://:password@host':
    '不是 Redis 的地址，应形如 redis://localhost:6379/0 或 redis://:password@host',
  'asks for a password, expected it in the address, like redis://:password@host:6379/0, or in FAULTLINE_REDIS_PASSWORD':
    '需要密码，应写在地址中，形如 redis://:password@host:6379/0，或通过环境变量 FAULTLINE_REDIS_PASSWORD 提供',
  'refuses the password': '拒绝了这个密码',
  'cannot be used ({0}), expected a Redis that answers': '无法使用（{0}），应为有回应的 Redis',
  'has not answered for {0} s': '已有 {0} 秒没有回应',
  'has {0} runs, expected {1}': '有 {0} 次运行，应为 {1} 次',
  'A run could not be carried out: {0}': '有一次运行无法执行：{0}',
  'The campaign was begun with {0}, this program has {1}; their runs cannot be counted together, expected the same program on every machine.':
    '批量运行开始时的版本是 {0}，本程序是 {1}；它们的运行不能一起统计，每台机器上应为同一程序。',

  // Looks into recorded runs.
  'The run was closed.': '这次运行已关闭。',
  'There is no event {0} in this run, expected 1 to {1}.': '这次运行中没有事件 {0}，应为 1 到 {1}。',
  'No node': '没有节点',
  '{0} has decided nothing up to {1} s.': '到 {1} 秒为止 {0} 没有做出任何决定。',
  'This run broke no promise, so nothing can be found out about that.':
    '这次运行没有违背承诺，因此没有什么可以查明。',
  '{0} does not break in virtual time, with none of the seeds that were tried: real threads had a part in it.':
    '{0} 在虚拟时间中不会被违反，试过的种子都不会：其中有真实线程的作用。',
  '{0} does not break when this lab carries the run out again.': '再次执行这次运行时，{0} 不会被违反。',
  'This run had real threads, whose luck cannot be drawn anew: find its smallest run first, and ask there.':
    '这次运行使用了真实线程，无法重新抽取运气：请先找出它的最小运行，再在那里提问。',
  'This run was recorded lightly, without messages, timers and writes: what its nodes held, and why, cannot be told.':
    '这次运行是精简记录的，没有消息、定时器和写入：无法说明节点当时保存了什么以及原因。',
}
