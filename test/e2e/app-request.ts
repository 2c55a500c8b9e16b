import type { Page } from '@playwright/test'
import type { Channel, LabApi } from '../../src/contract/api.ts'
import type { BridgeAnswer, LabBridge } from '../../src/contract/bridge.ts'

/** Calls the app's API from its page, in any shell. It serves to set up what a test is not about. */
export async function request<C extends Channel>(
  page: Page,
  channel: C,
  ...parameters: Parameters<LabApi[C]>
): Promise<Awaited<ReturnType<LabApi[C]>>> {
  const text = await page.evaluate(
    async ([channel, body]) => {
      const { lab } = globalThis as { readonly lab?: LabBridge }
      if (lab !== undefined) return lab.request(channel, body)
      const token = document.querySelector<HTMLMetaElement>('meta[name=faultline-token]')!.content
      const headers = { 'content-type': 'application/json', 'x-faultline-token': token }
      return (await fetch(`/api/${channel}`, { method: 'POST', headers, body })).text()
    },
    [channel as string, JSON.stringify(parameters)] as const,
  )
  const answer = JSON.parse(text) as BridgeAnswer
  if ('error' in answer) throw new Error(`${channel}: ${answer.error}`)
  return answer.value as Awaited<ReturnType<LabApi[C]>>
}
