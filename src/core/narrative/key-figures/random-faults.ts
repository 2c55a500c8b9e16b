/** Key figures for the size of a random fault schedule. */
import { countFigure, type FigureSource, type KeyFigure, type MeasuredRun } from './key-figure.ts'

export const randomFaultFigures: FigureSource = {
  figures: randomFaults,
  words: {
    en: {
      'figure.randomFaults':
        'The run had {count} {count:fault|faults}; seed {seed} determines the random fault schedule, so it can be repeated against another protocol.',
    },
    'zh-CN': {
      'figure.randomFaults':
        '本次运行有 {count} 个故障；随机故障序列由种子 {seed} 决定，可以对其他协议重复。',
    },
  },
}

function randomFaults({ experiment: { storm, seed }, measures }: MeasuredRun): readonly KeyFigure[] {
  if (storm === null || measures.faults.length === 0) return []
  return [countFigure('faults', measures.faults.length, 'figure.randomFaults', { seed })]
}
