import { closeSync, openSync, writeSync } from 'node:fs'

const clients = 10
const operationsPerKey = 1000

/** Writes a linearizable key-value history as Jepsen does: ten clients read and write unique values, key after key. */
export function writeEdnFile(path: string, operations: number): void {
  const file = openSync(path, 'w')
  const held = new Map<number, number>()
  const open: ({ readonly f: string; readonly key: number; readonly value: number | null } | null)[] = []
  let [text, seed, index, begun] = ['', 1, 0, 0]
  const below = (count: number): number => (seed = (seed * 48_271) % 2_147_483_647) % count
  while (index < 2 * operations) {
    const process = below(clients)
    const ending = open[process] ?? null
    if (ending === null && begun === operations) continue
    const key = Math.floor(begun / operationsPerKey)
    const one =
      ending ?? (below(2) === 0 ? { f: 'read', key, value: null } : { f: 'write', key, value: begun })
    open[process] = ending === null ? one : null
    if (ending === null) begun++
    else if (one.value !== null) held.set(one.key, one.value)
    const value = one.value ?? (ending === null ? 'nil' : (held.get(one.key) ?? 'nil'))
    text += `{:index ${index}, :time ${++index * 50_123}, :type :${ending === null ? 'invoke' : 'ok'}, :process ${process}, :f :${one.f}, :value [${one.key} ${value}]}\n`
    if (text.length < 1 << 20) continue
    writeSync(file, text)
    text = ''
  }
  writeSync(file, text)
  closeSync(file)
}
