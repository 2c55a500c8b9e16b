/** Primary-backup on the board: a node's card, and a primary that has been replaced without knowing it. */
import type { Fact, Tile } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { textRow, type Guide } from '../guide.ts'
import { deadServers } from './membership.ts'
import { questions, reasons, rewordedBy, rules, type BackupReason } from './reasons.ts'
import { lengthOf, type PrimaryBackupState, type Server, type ViewService } from './state.ts'

export const guide: Guide<PrimaryBackupState, BackupReason> = {
  area: 'backup',
  rules,
  reasons,
  rewordedBy,
  questions,
  tileOf: (node, isUp) => (node.role === 'server' ? serverTile(node, isUp) : serviceTile(node)),
  createObserver: () => ({ facts }),
}

function serviceTile(service: ViewService): Tile {
  const { view } = service
  const none = textFor('tile.none')
  const silent = deadServers(service)
  return {
    title: textFor('primary-backup.role.view-service'),
    subtitle: view && textFor('tile.backup.view', { number: view.number }),
    rows: [
      textRow('backup.primary', view?.primary ?? none),
      textRow('backup.backups', view?.backups.join(', ') || none),
      ...(silent.length === 0 ? [] : [textRow('backup.dead', silent.join(', '))]),
    ],
  }
}

function serverTile({ durable, volatile }: Server, isUp: boolean): Tile {
  const { view, log, store } = durable
  const data = [...store.values].map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  const { length: waiting } = volatile.pending
  return {
    title: textFor(isUp ? `primary-backup.role.${volatile.standing}` : 'tile.onDisk'),
    subtitle: view && textFor('tile.backup.view', { number: view.number }),
    rows: [
      textRow('data', data.join(', ') || textFor('tile.empty')),
      textRow('backup.writes', lengthOf(log)),
      ...(waiting === 0 ? [] : [textRow('backup.waiting', waiting)]),
    ],
  }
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
