import { unreachable } from '../../base/unreachable.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { withProperties } from '../../model/property-words.ts'
import { sentence, type Sentence, type Words } from '../../model/sentence.ts'
import { invariantWords } from './invariant-words.ts'
import type { TemplateNote } from './messages.ts'

/** The event feed's sentence for a note; null for one that people need not see. */
export function explain(fact: Note, node: NodeId): Sentence | null {
  const note = fact as TemplateNote
  switch (note.kind) {
    case 'role':
      return note.leads ? sentence('template.note.owns', { node }) : null
    case 'restored':
      return note.sessions === 0 ? null : sentence('template.note.restored', { node, count: note.sessions })
    default:
      return unreachable(note)
  }
}

export const words: Words = withProperties('template', invariantWords, {
  en: {
    'template.title': 'Register in one place',
    'template.summary': 'The first node keeps the register; nothing is copied.',
    'template.noLog': 'Only one node keeps anything, so there is nothing to compare.',
    'template.role.owner': 'owner',
    'template.role.usher': 'usher',
    'template.fact.sessions': 'Client sessions',
    'template.note.owns': '{node} keeps the register',
    'template.note.restored': '{node} came back with {count} client sessions from its disk',
    'template.broken.T1': '{node} answered an operation although it does not keep the register.',
    'template.mutant.everybody-answers': 'Every node answers from a register of its own.',
    'template.mutant.forgets-on-restart': 'The register lives in memory only.',
    'template.mutant.answers-before-fsync': 'Answers leave before the operation is on disk.',
  },
  'zh-CN': {
    'template.title': '单处寄存器',
    'template.summary': '第一个节点保存寄存器，没有任何副本。',
    'template.noLog': '只有一个节点保存数据，没有可比较的内容。',
    'template.role.owner': '保存者',
    'template.role.usher': '引路者',
    'template.fact.sessions': '客户端会话数',
    'template.note.owns': '{node} 保存寄存器',
    'template.note.restored': '{node} 重新启动，从磁盘恢复了 {count} 个客户端会话',
    'template.broken.T1': '{node} 不保存寄存器，却回答了操作。',
    'template.mutant.everybody-answers': '每个节点都用自己的寄存器回答。',
    'template.mutant.forgets-on-restart': '寄存器只在内存里。',
    'template.mutant.answers-before-fsync': '操作落盘之前就发出回答。',
  },
})
