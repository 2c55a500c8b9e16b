/** Tells whether a request of the shown run is a compare-and-set that did not match. */
import { computed } from 'vue'
import { unmatchedIn, type IsUnmatched } from '../../../../core/trace/unmatched.ts'
import { useOperations } from '../operations.ts'

export function useUnmatched(): IsUnmatched {
  const operations = useOperations()
  const isUnmatched = computed(() => unmatchedIn(operations.events))
  return (request) => isUnmatched.value(request)
}
