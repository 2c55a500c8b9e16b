/** The proxy, on a thread of its own: looking up a caller blocks, and must not delay the timing of operations. */
import { thisThread } from '#platform/threads.ts'
import { createCaller, serveCalls } from '../../../../platform/worker-call.ts'
import { TcpProxy, type ProxyOwner, type ProxyPlan } from './tcp-proxy.ts'

export type ProxyCalls = Pick<TcpProxy, 'accept' | 'refuse' | 'setRules' | 'findBypasses'>
export type OwnerCalls = Pick<ProxyOwner, keyof ProxyOwner>

const { port, data } = thisThread()
const { call } = createCaller<OwnerCalls>(port)
const proxy = new TcpProxy(data as ProxyPlan, {
  roots: () => call('roots'),
  onEvidence: (evidence) => void call('onEvidence', evidence),
})
serveCalls(port, proxy)
