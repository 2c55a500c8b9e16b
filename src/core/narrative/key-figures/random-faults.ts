/** Key figures for the size of a random fault schedule. */
import { countFigure, type KeyFigure } from '../../protocol/_parts/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const randomFaultFigures: FigureSource = {
  figures: randomFaults,
}

function randomFaults({ experiment: { storm, seed }, measures }: MeasuredRun): readonly KeyFigure[] {
  if (storm === null || measures.faults.length === 0) return []
  return [countFigure('faults', measures.faults.length, 'figure.randomFaults', { seed })]
}
