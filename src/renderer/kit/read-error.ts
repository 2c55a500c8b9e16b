import type { Ref } from 'vue'

/** A read from the host that failed, or that is overdue. */
export interface ReadError {
  readonly message: string
  readonly retry: () => unknown
  /** The number of components that show it in its place. */
  readonly places?: Ref<number>
}
