/** Primary-backup on the board: a primary that has been replaced without knowing it. */
import type { Fact } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Guide } from '../_parts/guide.ts'
import { questions, reasons, rewordedBy, type BackupReason } from './reasons.ts'
import type { PrimaryBackupState } from './state.ts'

export const guide: Guide<PrimaryBackupState, BackupReason> = {
  area: 'backup',
  reasons,
  rewordedBy,
  questions,
  createObserver: () => ({ facts }),
}

function facts(nodes: readonly PrimaryBackupState[]): Fact[] {
  const view = nodes.find((node) => node.role === 'view-service')?.view
  if (!view) return []
  return nodes
    .filter(
      (node) => node.role === 'server' && node.volatile.standing === 'primary' && node.self !== view.primary,
    )
    .map(({ self: node }) => {
      const text = textFor('fact.backup.replaced', { node, primary: view.primary, number: view.number })
      return { id: 'replaced', nodes: [node], tone: 'warning', text, rules: [] }
    })
}
