import type { Article } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { HiddenParts, HidingTarget, TargetedDirective } from '../model/hidden-parts.ts'
import type { TrimmedLeaves } from './trim-blocks.ts'
import { getStartLine } from '../model/nodes.ts'
import { removeCredit } from '../model/slide-credits.ts'
import { getLineId, listSourceLeaves } from './leaves.ts'

interface RemainingDirectives extends Pick<Article, 'directives' | 'slideDirectives'> {
  /** Those of which nothing stays. */
  removed: PositionedDirective[]
}

export function findTargeted<T extends TargetedDirective>(
  list: T[],
  directive: PositionedDirective,
  article: Article,
): T | undefined {
  const id = getLineId(article, directive.line)
  return list.find(({ line, nthSlide }) => line === id && nthSlide === directive.nthSlide)
}

/** Returns what a hidden directive still does for visible slides, if anything. `skip` keeps the text after it private. */
function keepStructure(directive: PositionedDirective, hasSection: boolean): PositionedDirective | undefined {
  const { line, offset, end, file, skip, text, break: isBreak } = directive
  if (end) return removeCredit(directive)

  const kept = hasSection ? { file, skip, text, break: isBreak } : { file }
  return Object.values(kept).some(Boolean) ? { ...kept, line, offset, config: {}, isOnHiddenSlide: true } : undefined
}

export function removeHiddenDirectives(
  article: Article,
  trimmed: TrimmedLeaves,
  parts: HiddenParts,
  target: HidingTarget,
): RemainingDirectives {
  const directiveLines = new Set(parts[target].directives)
  const contentLines = new Set(parts[target].content)
  const headings = article.tree.children.filter(({ type }) => type === 'heading')
  const closingLine = article.directives.find(({ end }) => end)?.line ?? Infinity

  // What follows `slide: end` belongs to the closing slide, up to the next heading.
  function hasSection(line: number): boolean {
    const heading = headings.findLast(block => getStartLine(block, article) <= line)
    if (!heading || !trimmed.has(heading)) return true
    return getStartLine(heading, article) <= closingLine && closingLine <= line
  }

  /** A credit beside hidden content may be for that content, and would otherwise pass to the section's other slides. */
  function removeHiddenCredit(directive: PositionedDirective): PositionedDirective {
    const { config, line } = directive
    if (!config.credit) return directive

    const leaves = listSourceLeaves(article.tree.children, article).filter(({ block }) => !block.data?.footnote)
    const above = directive.break || directive.end ? undefined : leaves.findLast(({ first }) => first <= line)
    const below = leaves.find(({ first }) => first > line)
    if (![above, below].some(leaf => leaf && leaf.node.type !== 'heading' && trimmed.has(leaf.node))) return directive

    const message = 'this credit is beside a hidden slide, so it is hidden too. To show it, write slide: this, credit'
    if (target === 'deck') article.report.notify(line, message, 'directive-not-applied')
    return removeCredit(directive)
  }

  function resolveDirective(directive: PositionedDirective): PositionedDirective | undefined {
    const isInSection = hasSection(directive.line)
    const isHidden = !isInSection || directiveLines.has(getLineId(article, directive.line))
    return isHidden ? keepStructure(directive, isInSection) : removeHiddenCredit(directive)
  }

  function resolveSlideDirective(directive: PositionedDirective): PositionedDirective | undefined {
    const { hide, line } = directive
    if (hide || findTargeted(parts.slideDirectives, directive, article)) return undefined

    const moved = findTargeted(parts.movedDirectives, directive, article)
    if (moved) return { ...directive, line: line + moved.to.shift, nthSlide: moved.to.nthSlide }
    return contentLines.has(getLineId(article, line)) ? undefined : directive
  }

  const directives = article.directives.map(resolveDirective)
  const slideDirectives = article.slideDirectives.map(resolveSlideDirective)

  return {
    directives: directives.filter(directive => directive !== undefined),
    slideDirectives: slideDirectives.filter(directive => directive !== undefined),
    removed: [
      ...article.directives.filter((_, index) => !directives[index]),
      ...article.slideDirectives.filter((_, index) => !slideDirectives[index]),
    ],
  }
}
