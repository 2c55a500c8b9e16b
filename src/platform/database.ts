/** What a store may keep in a cell. */
export type Cell = string | number | Uint8Array | null

/** What the stores of the lab need of SQLite, wherever its bytes lie. */
export interface Database {
  run(sql: string, ...values: readonly Cell[]): void
  /** Rows as lists of their cells. */
  rows(sql: string, ...values: readonly Cell[]): readonly (readonly Cell[])[]
  /** Puts into its file what would else lie in memory until it is closed; absent: nothing does. */
  save?(): void
  close(): void
}

export interface DatabaseOptions {
  /** `make`: it may be a new one; `change` and `read`: it is there. */
  readonly mode?: 'make' | 'change' | 'read'
  /** How large it may become, in pages of 4 KiB; absent: as the disk allows. */
  readonly pagesMax?: number | undefined
}
