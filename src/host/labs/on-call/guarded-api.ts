/** Keeps the general routes from steering an attempt, and from showing its causes. */
import type { AppApi } from '../../../contract/channels.ts'
import { UserError } from '../../../contract/user-error.ts'
import { isOwnRequest } from '../../../core/model/intervention.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import type { Attempts } from './attempts.ts'
import type { Symptoms } from './symptoms.ts'

type Api = Pick<AppApi, Extract<keyof AppApi, `${'session' | 'runs' | 'reports'}.${string}`>>
type Handler = (...parameters: unknown[]) => Promise<unknown>

/** A route that reads a hidden run is refused, unless `hiddenRunApi` has it. */
export function guardedApi<A extends Api>(api: A, attempts: Attempts): A {
  const disks: Api['runs.disks'] = async (id, timeUs, query, seq) =>
    api['runs.disks'](id, timeUs, { ...query, destroyed: await attempts.goneAt(id, timeUs) }, seq)
  const guarded = Object.entries({ ...api, 'runs.disks': disks } as unknown as Record<string, Handler>)
    .filter(([channel]) => /^(runs\.|reports\.|editor\.add$|histories\.open$)/.test(channel))
    .map(([channel, handler]): [string, Handler] => [
      channel,
      async (...parameters) => {
        const runId = possibleRunIds(parameters).find((id) => attempts.isHidden(id))
        const symptoms = runId === undefined ? null : await attempts.symptomsOf(runId)
        if (symptoms === null) return handler(...parameters)
        const allowed = hiddenRunApi(api, symptoms)[channel as keyof Api] as Handler | undefined
        if (allowed === undefined) throw new UserError(textFor('run.attempt.hidden'))
        return allowed(...parameters)
      },
    ])
  return {
    ...api,
    ...Object.fromEntries(guarded),
    ...sessionApi(api, attempts),
    'runs.list': async () => (await api['runs.list']()).filter(({ id }) => !attempts.isHidden(id)),
  }
}

/** A run is named by a parameter, or within one, as in the source of a report's part. */
function possibleRunIds(parameters: readonly unknown[]): string[] {
  return parameters
    .flatMap((value): unknown[] => (typeof value === 'object' ? Object.values(value ?? {}).flat() : [value]))
    .filter((value) => typeof value === 'string')
}

function hiddenRunApi(api: Api, symptoms: Symptoms): Partial<Api> {
  const upToEnd = (timeUs: number): number => Math.min(timeUs, Math.floor(symptoms.endUs))
  return {
    'runs.open': async (id) => symptoms.detail(await api['runs.open'](id)),
    'runs.window': async (id, query) => symptoms.window(await api['runs.window'](id, query)),
    'runs.clusterEvents': async (id) => symptoms.events(await api['runs.clusterEvents'](id)),
    'runs.messages': async (id, query) => symptoms.messages(await api['runs.messages'](id, query)),
    'runs.snapshot': (id, timeUs, seq) => api['runs.snapshot'](id, upToEnd(timeUs), seq),
    'runs.disks': (id, timeUs, query, seq) =>
      api['runs.disks'](id, upToEnd(timeUs), symptoms.diskQuery(query, timeUs), seq),
    'runs.transcript': (id, query) =>
      api['runs.transcript'](id, { ...query, timeUs: upToEnd(query.timeUs), hidesFaults: true }),
    'runs.waits': async () => [],
    'runs.doubt': async () => [],
    'runs.refusal': async () => textFor('run.attempt.onlyActions'),
    'runs.prepare': async () => undefined,
    'runs.rename': api['runs.rename'],
    'runs.save': api['runs.save'],
  }
}

function sessionApi(api: Api, attempts: Attempts): Partial<Api> {
  const unlessOnCall = async <T>(steer: () => Promise<T>): Promise<T> => {
    if (attempts.current !== null) throw new UserError(textFor('run.attempt.onlyActions'))
    return steer()
  }
  /** The student waits for the result of an attempt that has ended, so a late click must not hold up its run. */
  const unlessEnded = async (steer: () => Promise<void>): Promise<void> => {
    if (attempts.current?.hasEnded() !== true) await steer()
  }
  return {
    'session.inject': (fault) => unlessOnCall(() => api['session.inject'](fault)),
    'session.play': (moves) => unlessOnCall(() => api['session.play'](moves)),
    'session.heal': (fault) => unlessOnCall(() => api['session.heal'](fault)),
    'session.act': (action) =>
      isOwnRequest(action) ? api['session.act'](action) : unlessOnCall(() => api['session.act'](action)),
    'session.setSpeed': (speed) =>
      unlessEnded(() => attempts.current?.setSpeed(speed) ?? api['session.setSpeed'](speed)),
    'session.pause': () => unlessEnded(api['session.pause']),
    'session.finish': () =>
      unlessEnded(() => attempts.current?.session.finishQuickly() ?? api['session.finish']()),
    'session.disks'(query) {
      if (attempts.current === null) return api['session.disks'](query)
      const { symptoms, session } = attempts.current
      return symptoms.endUs === Infinity
        ? api['session.disks'](symptoms.diskQuery(query))
        : api['runs.disks'](session.state.runId, Math.floor(symptoms.endUs), symptoms.diskQuery(query))
    },
  }
}
