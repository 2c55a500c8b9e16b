/** Chinese translations of the messages about data that another build wrote. */

export const versionPhrases: { readonly [english: string]: string } = {
  'This run was recorded by Faultline {0} (build {1}); this is Faultline {2} (build {3}).':
    '这次运行由 Faultline {0}（构建 {1}）记录；当前是 Faultline {2}（构建 {3}）。',
  '{0} This build produces a different trace. Run the experiment again and use the new run.':
    '{0}当前构建产生的轨迹与之不同。请重新运行该实验，并使用新的运行。',
  '{0} The replay differs from event {1} on; --anyway shows the difference.':
    '{0}重放从事件 {1} 起与记录不同；加上 --anyway 可查看差异。',
  "The nodes' state cannot be reconstructed from {0} s on. {1}.": '从 {0} 秒起无法重建节点的状态。{1}。',
  '{0} {1} Choose an earlier moment, or run the experiment again and use the new run.':
    '{0}{1}请选择更早的时刻，或重新运行该实验并使用新的运行。',
  'The link names a run with fingerprint {0}, but this build produces {1}: events and results may differ from the shared run.':
    '链接指向指纹为 {0} 的运行，而当前构建产生的是 {1}：事件和结果可能与分享的运行不同。',
  'This campaign was begun with {0}, this program has {1}; runs of two builds cannot be combined, so start a new campaign.':
    '这次批量实验开始时的构建是 {0}，当前是 {1}；两个构建的运行不能合并统计，请开始新的批量实验。',
  'this campaign has format {0}, expected at most {1}; open it with a newer Faultline.':
    '这个批量实验文件的格式为 {0}，最高支持 {1}；请用更新的 Faultline 打开。',
  '{0} is not known, expected {1}. Upgrade Faultline to open this file.':
    '{0} 未知，应为 {1}。请升级 Faultline 后再打开这个文件。',
  'a newer version of Faultline wrote this file (format {0}), so it is left unchanged. Upgrade Faultline, or choose another data folder with --data.':
    '这个文件由更新版本的 Faultline 写入（格式 {0}），因此保持不变。请升级 Faultline，或用 --data 指定另一个数据文件夹。',
  'moves only the wall clock. In the first release it also moved timeouts and leases; write leapMs instead for that. Add "leapMs": 0 to silence this warning.':
    '只改变墙上时钟。在第一个版本中它还会影响超时和租约；需要该效果请改用 leapMs。加上 "leapMs": 0 可关闭此警告。',
  'expected the .partial file of an interrupted run.': '应为被中断的运行留下的 .partial 文件。',
  "process {0} may still be writing this file. If that is another program, remove the number from the file's name.":
    '进程 {0} 可能仍在写入这个文件。如果那是别的程序，请从文件名中去掉这个数字。',
  'this file exists; move it away and try again.': '这个文件已存在；请将它移走后重试。',
  'the run ended before its first event; the empty file was removed.':
    '运行在第一个事件之前就已结束；空文件已删除。',
}
