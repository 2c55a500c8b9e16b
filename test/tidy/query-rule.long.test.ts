import { expect, test } from 'vitest'
import { queryOffences } from './query-rule.ts'
import { filesOfLayer } from './repository.ts'

const read = "apiClient().request('runs.list')"

test('the renderer reads through queries', () => {
  expect(queryOffences(filesOfLayer('renderer', '.ts', '.vue'))).toEqual([])
})

test.each([
  [`watch(id, async () => (list.value = await ${read}))`, 1],
  [`const load = latestOnly(() => ${read}); function refresh() { load() }; onMounted(refresh)`, 1],
  [`${read}.catch(() => [])`, 1],
  [`try { await ${read} } catch {}`, 1],
  [`${read}.catch((error) => show(error))`, 0],
  [`const query = useQuery(() => ${read}, () => []); watch(id, query.retry)`, 0],
  ["watch(draft, () => apiClient().request('draft.set', draft))", 0],
])('%s has %i offences', (text, count) => {
  expect(queryOffences([{ path: 'src/renderer/list.ts', text }])).toHaveLength(count)
})
