/** A table of rows and faults. Each of its columns is a comparison of its own. */
import { groups, max } from 'd3-array'
import { compareRows, type Comparison, type RowInput } from './comparison.ts'

/** `cells` are the indexes of its rows in the whole table's `rows`. */
export interface FaultColumn extends Omit<Comparison, 'rows' | 'columns'> {
  readonly fault: string
  readonly cells: readonly number[]
}

/** `faults` has the fault of each cell. The result has a row for each cell, without dots, which a table does not draw. */
export function compareColumns(inputs: readonly RowInput[], faults: readonly string[]): Comparison {
  const rows: Comparison['rows'][number][] = []
  const columns = groups(inputs.keys(), (cell) => faults[cell]!).map(([fault, cells]): FaultColumn => {
    const { rows: own, ...found } = compareRows(cells.map((cell) => inputs[cell]!))
    for (const [i, row] of own.entries())
      rows[cells[i]!] = { ...row, dots: { data: [], service: [], cost: [] } }
    return { ...found, fault, cells }
  })
  const differences = columns.flatMap(({ differences: own, cells }) =>
    own.map((one) => ({
      ...one,
      worse: one.worse.map((row) => cells[row]!),
      better: one.better.map((row) => cells[row]!),
    })),
  )
  const { fault: _fault, cells: _cells, ...first } = columns[0]!
  return { ...first, seeds: max(columns, ({ seeds }) => seeds)!, ranked: [], differences, rows, columns }
}

export function columnComparison({ rows }: Comparison, column: FaultColumn): Comparison {
  return { ...column, rows: column.cells.map((cell) => rows[cell]!) }
}
