/**
 * The blocks that releases up to 0.12.0 stored do not say which of them go with a user's source. Their layout does:
 *
 * - A run's checks end with its links and one paragraph on how to use them.
 * - A command follows the paragraph that introduces it. In a run's appendix, that follows a heading.
 * - The experiment is the only listing of JSON.
 */
import type { PartContent } from '../saved-report.ts'
import type { Block } from '../sections.ts'

/** A part that has roles stays as it is. */
export function withSourceRoles(content: PartContent): PartContent {
  const { checks = [], appendix = [], links = [] } = content
  if ([...checks, ...appendix, ...links].some(({ withoutCode }) => withoutCode !== undefined)) return content
  const isOfRuns = ![...checks, ...links].some(isCommand)
  const isClosing = (at: number): boolean => isOfRuns && at === checks.length - 1
  return {
    ...content,
    checks: marked(checks, (at) => isRepetition(checks, at) || isClosing(at)),
    appendix: marked(appendix, (at) => isRepetition(appendix, at)),
    links: marked(links, () => true),
  }
}

function marked(blocks: readonly Block[], isMarked: (at: number) => boolean): Block[] {
  return blocks.map((block, at) => (isMarked(at) ? { ...block, withoutCode: '' } : block))
}

function isRepetition(blocks: readonly Block[], at: number): boolean {
  const block = blocks[at]!
  if (block.kind === 'heading') return isCommand(blocks[at + 2])
  if (block.kind === 'paragraph') return isCommand(blocks[at + 1])
  return block.kind === 'link' || isCommand(block) || (block.kind === 'code' && block.syntax === 'json')
}

function isCommand(block: Block | undefined): boolean {
  return block?.kind === 'code' && block.text.startsWith('faultline ')
}
