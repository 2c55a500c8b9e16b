/** Takes the source of a user's protocol out of a part that is already worded, and whose runs may be gone. */
import type { Language } from '../../text/language.ts'
import type { PartContent } from '../saved-report.ts'
import { paragraphs, type Block } from '../sections.ts'
import { withSourceRoles } from './former-source-roles.ts'
import { wording } from './outline.ts'

export function contentWithoutCode(content: PartContent, language: Language): PartContent {
  const { checks, appendix, links } = withSourceRoles(content)
  return {
    ...content,
    checks: [...blocksWithoutCode(checks), ...paragraphs(wording(language)('outline.repeat.noCode'))],
    appendix: blocksWithoutCode(appendix),
    links: blocksWithoutCode(links),
  }
}

function blocksWithoutCode(blocks: readonly Block[] = []): Block[] {
  return blocks.flatMap((block) => (block.withoutCode === undefined ? block : paragraphs(block.withoutCode)))
}
