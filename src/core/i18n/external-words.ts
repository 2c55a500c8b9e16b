/** The text of runs whose nodes are processes. */
import type { Words } from '../model/sentence.ts'

export const externalWords: Words = {
  en: {
    'external.role': 'process',
    'external.abortedBy': 'The run is aborted because of {node}',
    'external.noFaultModel': "The program's fault model is unknown, so no recovery time is required of it.",
    'report.reproduceExternal':
      'With Faultline installed, save the experiment below as experiment.json and run this command. It follows the same fault schedule, but the result may differ.',
    'report.launched': 'Launched',
    'report.driver.external': 'external processes',
    'report.limit.external':
      'A run of real processes is not deterministic and cannot be replayed. Killing a process leaves the page cache intact, so it does not test fsync.',
    'external.busyDetail':
      'The nodes or Faultline waited up to {seconds} s for a CPU. Latencies, timeouts and final reads are unreliable.',
    'external.ownCluster':
      'The faults and timeouts of your cluster are unknown, so no recovery time is required of it.',
  },
  'zh-CN': {
    'external.role': '进程',
    'external.abortedBy': '运行因 {node} 而中止',
    'external.noFaultModel': '该程序的故障模型未知，因此不对其恢复时间作要求。',
    'report.reproduceExternal':
      '安装 Faultline 后，将下面的实验保存为 experiment.json 并运行此命令。故障计划相同，但结果可能不同。',
    'report.launched': '启动方式',
    'report.driver.external': '外部进程',
    'report.limit.external':
      '真实进程的运行是不确定的，也无法重放。终止进程不会清除页缓存，因此不能检验 fsync。',
    'external.busyDetail': '节点或 Faultline 等待 CPU 最长 {seconds} 秒。延迟、超时和最终读取都不可靠。',
    'external.ownCluster': '你的集群的故障和超时设置未知，因此不对其恢复时间作要求。',
  },
}
