import type { Words } from '../model/sentence.ts'

/** What is said over the picture of a run. */
export const toldWords: Words = {
  en: {
    'told.began': '{count} nodes begin',
    'told.allDown': 'All {count} nodes are down',
    'told.early': '{node} said yes before its disk had it',
    'told.early.watch': 'If it dies at such a moment, it has forgotten what it promised.',
    'told.broken': 'A promise was broken',
    'told.tooFew': 'Too few to go on: {up} of {count} are up. Every client waits.',
    'told.repairing': '{nodes} would rather wait than break a promise: who still has a good copy?',
    'told.apart': 'Nobody beyond the cut hears {nodes}: watch whose clients are still answered.',
    'told.asksToLead':
      'Who will lead? {nodes} asked: will enough of the others say yes? Until then every client waits.',
    'told.nobodyLeads': 'Nobody leads: watch who notices first. Until then every client waits.',
    'told.without': 'The others go on without {nodes}: {up} of {count} are enough.',
    'told.calm': 'All nodes are up. Press one of them, or a link, to break it.',
  },
  'zh-CN': {
    'told.began': '{count} 个节点开始运行',
    'told.allDown': '全部 {count} 个节点都停止了',
    'told.early': '{node} 在落盘之前就答应了',
    'told.early.watch': '如果它恰好此刻崩溃，就会忘记自己的承诺。',
    'told.broken': '一项承诺被打破',
    'told.tooFew': '节点太少，无法继续：{count} 个中只有 {up} 个在运行。所有客户端都在等待。',
    'told.repairing': '{nodes} 宁可等待，也不违背承诺：谁还有完好的副本？',
    'told.apart': '断开处的另一侧听不到 {nodes}：看哪些客户端仍得到答复。',
    'told.asksToLead': '谁来领导？{nodes} 已提出请求：会有足够多的节点同意吗？在此之前所有客户端都在等待。',
    'told.nobodyLeads': '没有领导者：看谁最先发现。在此之前所有客户端都在等待。',
    'told.without': '没有 {nodes}，其余节点继续服务：{count} 个中有 {up} 个就够了。',
    'told.calm': '所有节点都在运行。点击节点或链路即可破坏它。',
  },
}
