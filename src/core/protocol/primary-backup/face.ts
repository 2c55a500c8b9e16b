/** The faces of the view service and of a server. */
import type { NodeFace } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, dataText, entryChips, headOf, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import { deadServers } from './membership.ts'
import { lengthOf, type PrimaryBackupState, type Server, type ViewService } from './state.ts'

export function face(node: PrimaryBackupState, context: FaceContext): NodeFace {
  return node.role === 'server' ? serverFace(node, context) : serviceFace(node, context)
}

function serviceFace(service: ViewService, context: FaceContext): NodeFace {
  const { view } = service
  const silent = deadServers(service)
  return {
    ...headOf(context.view),
    subtitle: view && textFor('face.backup.view', { number: view.number }),
    timer: 'check',
    rows: [
      textRow('backup.primary', view?.primary ?? null),
      textRow('backup.backups', view?.backups.join(', ') ?? null),
      ...(silent.length === 0 ? [] : [textRow('backup.dead', silent.join(', '))]),
    ],
  }
}

function serverFace({ durable, volatile }: Server, { view, isUp }: FaceContext): NodeFace {
  const length = lengthOf(durable.log)
  const matches =
    volatile.standing === 'primary' ? [...volatile.progress.values()].map(({ match }) => match) : []
  const replicated = Math.min(length, ...matches)
  // An asynchronous primary has answered for records that no backup has yet.
  const chips = entryChips(view, 'v', ({ index, status }) =>
    !isUp ? null : status === 'tentative' || Number(index) > replicated ? 'open' : 'done',
  )
  const summary = textFor('face.backup.unreplicated', { count: length - replicated })
  return {
    ...headOf(view),
    subtitle: durable.view && textFor('face.backup.view', { number: durable.view.number }),
    rows: [
      textRow('data', dataText(view), 'empty'),
      // A checkpoint replaces the records, and an empty log would suggest that the data is gone.
      chips.chips.length === 0
        ? textRow('backup.writes', length)
        : chipsRow('backup.writes', {
            ...chips,
            openMeaning: textFor('face.open.unreplicated'),
            ...(replicated < length && { summary }),
          }),
      ...(volatile.pending.length === 0 ? [] : [textRow('backup.waiting', volatile.pending.length)]),
    ],
  }
}
