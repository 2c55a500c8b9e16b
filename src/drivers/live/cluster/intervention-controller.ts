import { unreachable } from '../../../core/base/unreachable.ts'
import { timerProblem, type Deed, type DeedAction } from '../../../core/model/intervention.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { MailMoment } from '../../../core/simulator/moment.ts'
import type { Happening } from '../../../core/trace/event.ts'
import type { NodeSeat } from './node-handle.ts'
import type { RunAlarms } from './run-alarm.ts'
import type { ClientOrder, Still, SwitchOrder, SwitchReport } from './thread-message.ts'

export interface DeedDeskSetup {
  readonly seat: (node: NodeId) => NodeSeat
  readonly alarms: RunAlarms
  readonly emit: (happening: Happening) => void
  readonly postToSwitch: (order: SwitchOrder) => void
  readonly postToClients: (order: ClientOrder) => void
}

/**
 * Does to the live cluster what people want, by hand and by schedule. Each deed is written down by the thread that does it:
 * only there its place among the happenings is known.
 */
export class DeedDesk {
  readonly #setup: DeedDeskSetup
  readonly #asked = new Map<number, (answer: SwitchAnswer) => void>()
  #count = 0

  constructor(setup: DeedDeskSetup) {
    this.#setup = setup
  }

  /** Plans deeds by the run's clock. */
  schedule(deeds: readonly Deed[]): void {
    for (const { atMs, ...deed } of deeds)
      this.#setup.alarms.at(atMs * 1000, () => void this.#actAsPlanned(deed))
  }

  /**
   * Gives the deed as another run can do it too; or why nothing was done, as a sentence without its point. While the run
   * stands still a node or client does it as soon as it goes on.
   */
  async act(deed: DeedAction, still: Still | null): Promise<DeedAction | string> {
    const { seat, postToClients } = this.#setup
    switch (deed.kind) {
      case 'administer': {
        if (!seat(deed.node).isUp) return `${deed.node} is down and cannot receive a command`
        seat(deed.node).administer(deed.command)
        return deed
      }
      case 'fire': {
        const { timers } = seat(deed.node)
        const problem = timerProblem(
          deed,
          timers.map(({ timer }) => timer),
        )
        if (problem === null) seat(deed.node).fire(deed.timer)
        return problem ?? deed
      }
      case 'ask':
        postToClients({ kind: 'prompt', client: deed.client, operation: deed.operation })
        return deed
      case 'handle':
      case 'intercept': {
        const { done } = await this.#ask<'acted'>((number) => ({ kind: 'act', number, deed, still }))
        return done
      }
      case 'configure':
        return 'the settings of live nodes cannot change'
      default:
        return unreachable(deed)
    }
  }

  /** The messages that hands can reach. */
  async underWay(still: Still | null): Promise<readonly MailMoment[]> {
    const { messages } = await this.#ask<'listed'>((number) => ({ kind: 'list', number, still }))
    return messages
  }

  answered(answer: SwitchAnswer): void {
    this.#asked.get(answer.number)?.(answer)
    this.#asked.delete(answer.number)
  }

  #ask<K extends SwitchAnswer['kind']>(
    order: (number: number) => SwitchOrder,
  ): Promise<SwitchAnswer & { kind: K }> {
    const number = ++this.#count
    return new Promise((resolve) => {
      this.#asked.set(number, resolve as (answer: SwitchAnswer) => void)
      this.#setup.postToSwitch(order(number))
    })
  }

  async #actAsPlanned(deed: DeedAction): Promise<void> {
    const done = await this.act(deed, null)
    if (typeof done === 'string' && deed.kind !== 'administer')
      this.#setup.emit({ kind: 'intervened', deed, isVain: true })
  }
}

type SwitchAnswer = SwitchReport & { readonly number: number }
