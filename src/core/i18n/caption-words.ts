/** User-facing text of the captions above the cluster view. */
import type { Words } from '../model/sentence.ts'

export const captionWords: Words = {
  en: {
    'caption.began': '{count} {count:node|nodes} {count:starts|start}',
    'caption.running': '{up} of {count} {count:node|nodes} {up:is|are} up',
    'caption.earlier': 'At {seconds} s: {text}',
    'caption.allDown': 'All {count} nodes are down',
    'caption.early': '{node} sent {message} before its state was on disk',
    'caption.early.watch': 'A crash at such a moment loses state that others rely on.',
    'caption.quorum': 'Without {nodes}, {up} of {count} nodes are running: still a quorum.',
    'caption.noQuorum':
      'No quorum: {up} of {count} {count:node|nodes} {up:is|are} running, so nothing new can commit.',
    'caption.groupQuorum': 'Group {name} has {up} of {count} replicas running: still a quorum.',
    'caption.groupNoQuorum':
      'Group {name} has {up} of {count} replicas running: no quorum, so it cannot commit.',
    'caption.needed': '{nodes} {count:is|are} not running: requests that need {count:it|them} wait or fail.',
    'caption.repairing': '{nodes} {count:is|are} waiting for an intact replica to repair from.',
    'caption.apart':
      '{nodes} {count:is|are} isolated from the other nodes: watch which clients are still served.',
    'caption.split':
      'No group has a quorum: the largest has {connected} running {connected:node|nodes}, and {needed} are needed.',
    'caption.partitioned': 'The network is partitioned: watch which clients are still served.',
    'caption.asksToLead': '{nodes} {count:is|are} trying to become leader. Requests that need a leader wait.',
    'caption.nobodyLeads': 'No leader is running. Requests that need one wait.',
    'caption.without': '{nodes} {count:is|are} not running: watch which clients are still served.',
    'caption.calm': 'All nodes are up. Click a node or a link to inject a fault.',
  },
  'zh-CN': {
    'caption.began': '{count} 个节点开始运行',
    'caption.running': '{count} 个节点中有 {up} 个在运行',
    'caption.earlier': '{seconds} 秒时：{text}',
    'caption.allDown': '全部 {count} 个节点都停止了',
    'caption.early': '{node} 在状态持久化之前就发送了 {message}',
    'caption.early.watch': '如果恰在此时崩溃，其他节点所依赖的状态就会丢失。',
    'caption.quorum': '没有 {nodes}，{count} 个节点中仍有 {up} 个在运行，满足法定人数。',
    'caption.noQuorum': '不足法定人数：{count} 个节点中只有 {up} 个在运行，无法提交新的操作。',
    'caption.groupQuorum': '{name} 组的 {count} 个副本中有 {up} 个在运行，仍满足法定人数。',
    'caption.groupNoQuorum': '{name} 组的 {count} 个副本中只有 {up} 个在运行，不足法定人数，无法提交。',
    'caption.needed': '{nodes} 未在运行：依赖该节点的请求只能等待或失败。',
    'caption.repairing': '{nodes} 正在等待完好的副本来修复数据。',
    'caption.apart': '{nodes} 与其他节点隔离：观察哪些客户端仍得到服务。',
    'caption.split': '没有一组节点达到法定人数：最大的一组有 {connected} 个节点在运行，需要 {needed} 个。',
    'caption.partitioned': '网络处于分区状态：观察哪些客户端仍得到服务。',
    'caption.asksToLead': '{nodes} 正在争取成为领导者。需要领导者的请求只能等待。',
    'caption.nobodyLeads': '当前没有运行中的领导者。需要领导者的请求只能等待。',
    'caption.without': '{nodes} 未在运行：观察哪些客户端仍得到服务。',
    'caption.calm': '所有节点都在运行。点击节点或链路即可注入故障。',
  },
}
