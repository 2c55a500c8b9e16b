import { channel, parameter, shapeOf } from '../../../contract/channel-row.ts'
import { experimentGuard } from '../../../contract/guard/experiment-guard.ts'
import { list, record, text } from '../../../contract/guard/field.ts'
import type { Program } from '../../../contract/launch.ts'
import type { SessionState } from '../../../contract/session.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { maelstromFormGuard } from './maelstrom-guard.ts'
import type { MaelstromForm, MaelstromSample } from './maelstrom.ts'
import type { SystemTestOutcome } from './system-test.ts'

const experiment = shapeOf<Experiment>('', experimentGuard)

/** The requests with which the window starts a real system. */
export const systemChannels = {
  'maelstrom.samples': channel().returns<readonly MaelstromSample[]>(),
  /** Builds the experiment that `faultline maelstrom test` would run with these flags, with a random seed. */
  'maelstrom.experiment': channel(parameter<MaelstromForm>('', maelstromFormGuard)).returns<Experiment>(),
  /** The path that the user chooses in the system's file dialog; null if they cancel or the shell has none. */
  'maelstrom.chooseProgram': channel().returns<string | null>(),

  /** The path of the adapter that the user has chosen, or null. No channel takes such a path. */
  'system.adapter': channel().returns<string | null>(),
  /** Lets the user choose the adapter in the system's file dialog; null if they cancel or the shell has none. */
  'system.choose': channel().returns<string | null>(),
  /** Loads the chosen adapter, and returns an experiment with its defaults. */
  'system.experiment': channel().returns<Experiment>(),
  /**
   * Tests the chosen adapter's system as `faultline test --system` does, with the experiment's nodes, settings and
   * clients. Each round is the current session. Resolves at the end; null if a round was discarded or failed.
   */
  'system.test': channel(experiment).returns<SystemTestOutcome | null>(),

  /**
   * Starts a Maelstrom test as the current session. `program` must come from the user, never from the experiment's
   * `launched`.
   */
  'session.launch': channel(
    experiment,
    parameter<Program>('program', record({ bin: text(4_096, 1), args: list(text(10_000), 1_000) })),
  ).returns<SessionState>(),
  /** Starts an experiment on a real system as the current session, with the chosen adapter. */
  'session.launchSystem': channel(experiment).returns<SessionState>(),
}
