/** Every run that was checked for a lab's step, including the failed ones. */
import { isSameStep, type CheckedRun, type StepReference } from './merged-progress.ts'
import type { ProgressFiles } from './progress-files.ts'

export class CheckedRuns {
  readonly #files: ProgressFiles

  constructor(files: ProgressFiles) {
    this.#files = files
  }

  get all(): readonly CheckedRun[] {
    return this.#files.content.checkedRuns ?? []
  }

  of(step: StepReference): CheckedRun[] {
    return this.all.filter((run) => isSameStep(run, step))
  }

  /** A run that is checked again keeps its place. */
  set(run: CheckedRun): void {
    this.#files.refresh()
    const index = this.all.findIndex((other) => other.runId === run.runId && isSameStep(other, run))
    if (this.all[index]?.passed === run.passed) return
    this.#files.change({ checkedRuns: index === -1 ? [...this.all, run] : this.all.with(index, run) })
  }

  remove(runId: string): void {
    this.#files.refresh()
    this.#files.change({ checkedRuns: this.all.filter((run) => run.runId !== runId) })
  }

  isRevealed(step: StepReference): boolean {
    return this.#revealed.some((other) => isSameStep(other, step))
  }

  reveal(step: StepReference): void {
    this.#files.refresh()
    if (!this.isRevealed(step)) this.#files.change({ revealed: [...this.#revealed, step] })
  }

  clear(lab: string): void {
    const isKept = (item: StepReference): boolean => item.lab !== lab
    this.#files.change({ checkedRuns: this.all.filter(isKept), revealed: this.#revealed.filter(isKept) })
  }

  get #revealed(): readonly StepReference[] {
    return this.#files.content.revealed ?? []
  }
}
