/** Chinese translations of the messages about data that another build wrote. */
export const versionPhrases: { readonly [english: string]: string } = {
  'This run was recorded by Faultline {0} (build {1}); this is Faultline {2} (build {3}).':
    '这次运行由 Faultline {0}（构建 {1}）记录；当前是 Faultline {2}（构建 {3}）。',
  '{0} This build produces a different trace. Run the experiment again and use the new run.':
    '{0}当前构建产生的轨迹与之不同。请重新运行该实验，并使用新的运行。',
  '{0} The replay differs from event {1} on; --anyway shows the difference.':
    '{0}重放从事件 {1} 起与记录不同；加上 --anyway 可查看差异。',
  "The nodes' state cannot be reconstructed. {0} {1}": '无法重建节点的状态。{0} {1}',
}
