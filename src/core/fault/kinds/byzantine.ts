import { betrayals, slownessMs } from '../../model/fault.ts'
import { betrayedBy } from '../byzantine.ts'
import { link } from '../partition.ts'
import { milliseconds, type KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** `delayMs`: how late a `slow` traitor is. */
    byzantine: {
      readonly target: Target
      readonly behaviour: Betrayal
      readonly delayMs?: number
    }
  }
}

export const byzantine: KindOfFault<'byzantine'> = {
  group: 'node',
  strikes: 'nodes',
  fields: [
    {
      kind: 'choice',
      name: 'behaviour',
      choices: betrayals,
      usual: 'lie',
      words: 'fault.betrayal',
    },
    { ...milliseconds('delayMs', slownessMs, null), onlyFor: 'slow' },
  ],
  words: {
    en: {
      name: 'Byzantine',
      about:
        'The node becomes a traitor: it follows the protocol inwardly and lies to others in the chosen way.',
      begins: '{targets} turns traitor: {behaviour}',
      ends: 'The traitor is loyal again',
      had: '{nodes} became Byzantine',
      more: {
        'fault.field.behaviour': 'Behaviour',
        'fault.betrayal.mute': 'says nothing',
        'fault.betrayal.equivocate': 'tells two stories',
        'fault.betrayal.lie': 'lies about itself',
        'fault.betrayal.forge': 'forges senders',
        'fault.betrayal.replay': 'repeats old messages',
        'fault.betrayal.corrupt': 'damages messages',
        'fault.betrayal.slow': 'says everything late',
        'fault.betrayal.about.mute': 'Everything that it sends is cut, replies to clients included.',
        'fault.betrayal.about.equivocate':
          'Half of its peers and half of the clients are told something else.',
        'fault.betrayal.about.lie': 'It claims logs, votes and copies that it does not have.',
        'fault.betrayal.about.forge': 'It sends copies of messages in other nodes’ names.',
        'fault.betrayal.about.replay': 'It sends old messages again, its own and those of others.',
        'fault.betrayal.about.corrupt': 'It damages the content of what it sends.',
        'fault.betrayal.about.slow': 'Everything that it sends arrives late.',
      },
    },
    'zh-CN': {
      name: '拜占庭',
      about: '该节点成为叛徒：内部仍按协议运行，对外按所选方式欺骗。',
      begins: '{targets} 成为叛徒：{behaviour}',
      ends: '叛徒恢复忠诚',
      had: '{nodes} 成为拜占庭节点',
      more: {
        'fault.field.behaviour': '行为',
        'fault.betrayal.mute': '一言不发',
        'fault.betrayal.equivocate': '两面说辞',
        'fault.betrayal.lie': '谎报自身状态',
        'fault.betrayal.forge': '冒充他人发送',
        'fault.betrayal.replay': '重放旧消息',
        'fault.betrayal.corrupt': '破坏消息内容',
        'fault.betrayal.slow': '一切都迟到',
        'fault.betrayal.about.mute': '它发出的一切都被切断，包括给客户端的答复。',
        'fault.betrayal.about.equivocate': '一半的节点和一半的客户端听到的是另一套说法。',
        'fault.betrayal.about.lie': '它声称拥有自己并没有的日志、选票和副本。',
        'fault.betrayal.about.forge': '它以其他节点的名义再发送一份消息。',
        'fault.betrayal.about.replay': '它重新发送旧消息，包括自己的和别人的。',
        'fault.betrayal.about.corrupt': '它破坏所发消息的内容。',
        'fault.betrayal.about.slow': '它发出的一切都会迟到。',
      },
    },
  },
  draw({ chance, traitors }) {
    const target = chance.pick(traitors)
    const behaviour = chance.pick(betrayals)
    return { target, behaviour, ...(behaviour === 'slow' ? { delayMs: chance.integer(20, 200) } : {}) }
  },
  /** Silence and slowness are a matter of the traitor's outgoing links, those to clients included. */
  network({ behaviour, delayMs = slownessMs }, { targets, nodes, homes }) {
    const links = targets.flatMap((from) =>
      [...nodes, ...homes.keys()].filter((to) => to !== from).map((to) => link(from, to)),
    )
    if (behaviour === 'mute') return { rule: { kind: 'cut', links } }
    if (behaviour !== 'slow') return null
    return { rule: { kind: 'delay', links, meanUs: Math.round(delayMs * 1000), jitterUs: 0 } }
  },
  /** What all that last make the node do, short of what the network does for it. */
  uphold(node, { actuator, lasting }) {
    const kinds = new Set(lasting('byzantine', node).map(({ behaviour }) => behaviour))
    actuator.betray(
      node,
      [...kinds].filter((kind) => kind !== 'mute' && kind !== 'slow'),
    )
  },
  effect({ targets, betrayedBefore }, _, actuator) {
    const { twisted, forged, replayed } = betrayedBy(targets, actuator)
    return {
      messagesTwisted: twisted - betrayedBefore.twisted,
      messagesForged: forged - betrayedBefore.forged,
      messagesReplayed: replayed - betrayedBefore.replayed,
    }
  },
}
