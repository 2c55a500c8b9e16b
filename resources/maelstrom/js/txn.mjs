#!/usr/bin/env node
// Workloads: txn-list-append and txn-rw-register. The whole database is one key of lin-kv, changed by compare-and-set.
// Bug: a read-only transaction uses the database that this node last read. That is serializable, but not strictly.
import { hasBug, on, update } from './node.mjs'

let cached = {}

/** Returns the database after the transaction, and the transaction with what it read. */
function apply(before, txn) {
  const after = { ...before }
  const completed = txn.map(([f, key, value]) => {
    if (f === 'r') return [f, key, after[key] ?? null]
    after[key] = f === 'append' ? [...(after[key] ?? []), value] : value
    return [f, key, value]
  })
  return { after, completed }
}

on('txn', async ({ txn }) => {
  if (hasBug && txn.every(([f]) => f === 'r')) return { txn: apply(cached, txn).completed }
  let result
  await update('lin-kv', 'database', {}, (database) => (result = apply((cached = database), txn)).after)
  return { txn: result.completed }
})
