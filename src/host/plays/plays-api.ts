/** The channels of saved plays. They store nothing: the page keeps the learner's place, and replays are only a cache. */
import { yieldToEventLoop } from '#platform/threads.ts'
import type { ApiSection, AppApi } from '../../contract/channels.ts'
import type { LabReference } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import { KeptReplays } from '../../core/board/kept-replays.ts'
import { playExperiment, stepwiseView } from '../../core/board/play-view.ts'
import type { Stepwise } from '../../core/board/replay.ts'
import { studentPuzzle } from '../../core/board/student-puzzle.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { illustrationOf, positionPlay } from '../../core/lab/illustration.ts'
import type { Lab, LabStep } from '../../core/lab/lab.ts'
import type { PlayEntry, PlayState, PlayView, SavedPlay } from '../../core/lab/saved-play.ts'
import { protocolOf } from '../../core/protocol/protocol-of.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { findPlay, findPlayRevision, playFiles } from './saved-plays.ts'

/** A long replay lets other requests pass this often. */
const sliceMs = 20

const kept = new KeptReplays()

export function playsApi(builtInLabs: () => readonly Lab[]): ApiSection<'plays'> {
  return {
    'plays.list': async () => {
      const labs = builtInLabs()
      return playFiles().map(({ protocol, name, plays }) => ({
        protocol,
        name,
        plays: [...plays.map(({ entry }) => entry), ...labs.flatMap((lab) => puzzlesOf(lab, protocol))],
      }))
    },
    'plays.view': async (id, state, revision) => {
      const { entry, play } = findPlayRevision(id, revision)
      return { ...(await viewOf(play, state)), revision: entry.revision }
    },
    'plays.experiment': async (id, state, revision) =>
      workbenchExperiment(findPlayRevision(id, revision).play, state),
  }
}

export type LabPlaysApi = Pick<AppApi, 'labs.viewPlay' | 'labs.experimentOfPlay'>

/** A step with a position is played as the play that starts there. */
export function labPlaysApi(stepOf: (lab: LabReference, step: string) => LabStep): LabPlaysApi {
  const playOf = (lab: LabReference, id: string): SavedPlay => {
    const step = stepOf(lab, id)
    if (step.kind === 'play') return typeof step.play === 'string' ? findPlay(step.play) : step.play
    const { position } = illustrationOf(step)
    if (position === undefined) throw new UserError(textFor('play.unknownPlay', { id }))
    return positionPlay(findPlay(position.play), position)
  }
  return {
    'labs.viewPlay': async (lab, step, state) => viewOf(playOf(lab, step), state),
    'labs.experimentOfPlay': async (lab, step, state) => workbenchExperiment(playOf(lab, step), state),
  }
}

function viewOf(play: SavedPlay, state: PlayState): Promise<PlayView> {
  return inSlices(stepwiseView(play, state, kept))
}

async function inSlices<Result>(work: Stepwise<Result>): Promise<Result> {
  for (let pausedMs = performance.now(); ;) {
    const step = work.next()
    if (step.done === true) return step.value
    if (performance.now() - pausedMs < sliceMs) continue
    await yieldToEventLoop()
    pausedMs = performance.now()
  }
}

/** An experiment has at most one injected bug. */
export async function workbenchExperiment(play: SavedPlay, state: PlayState): Promise<Experiment> {
  const experiment = await inSlices(playExperiment(play, state, kept))
  const { mutant } = experiment
  if (mutant !== null && !protocolOf(experiment).names.mutant.includes(mutant))
    throw new UserError(textFor('play.oneRuleOnWorkbench'))
  return experiment
}

/** A cluster of one node stands for a plain server, so its puzzles are not about the protocol. */
function puzzlesOf({ id, steps }: Lab, protocol: string): PlayEntry[] {
  return steps.flatMap((step) => {
    if (step.kind !== 'puzzle' || step.experiment.protocol !== protocol || step.experiment.nodes === 1)
      return []
    const { title } = studentPuzzle(step)
    return { id: `${id}/${step.id}`, kind: 'puzzle', title, label: title, keywords: [], refutes: [] }
  })
}
