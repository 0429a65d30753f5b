/** A lesson's div and a quiz title only their own slides. The text after them returns to the heading above. */
import type { RootContent } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { isNotesOnly, stripNameMarkup } from '../../model/blocks.ts'
import { createText, getEndLine, getStartLine, toPlainText, withData } from '../../model/nodes.ts'
import { findIllustration, resolveSectionConfig } from '../slides/create-slide.ts'
import { toContinuationConfig } from './continuation-titles.ts'

type Title = Pick<Section, 'title' | 'above'>

/** Consecutive blocks with one title. */
interface Run {
  owner: Title
  blocks: RootContent[]
}

/** The titles that are in effect at a point of the article. */
interface Scope {
  /** The last heading outside divs and activities. */
  heading: Title
  /** By the div's index. */
  divs: Map<number, Title>
}

/** Splits sections wherever the title changes. The parts keep their section's ID, and so its URLs. */
export function splitAtTitles(sections: Section[], articleTitle: string, context: SlideContext): Section[] {
  const scope: Scope = { heading: { title: [createText(articleTitle)], above: [] }, divs: new Map() }
  return sections.flatMap(section => {
    const div = section.divs?.at(-1)
    if (div && !scope.divs.has(div.index)) scope.divs.set(div.index, section)
    if (!div && !section.isActivity) scope.heading = section

    const runs = groupByTitle(section, scope, context)
    const isWhole = runs.every(({ owner }) => owner === section) || isArrangedByAuthor(section, context)
    return isWhole ? [section] : createParts(section, runs, context)
  })
}

function isArrangedByAuthor(section: Section, context: SlideContext): boolean {
  if (section.isActivity) return false

  const { layout } = resolveSectionConfig(section, context)
  return Boolean(layout ?? section.isNamed ?? section.together ?? findIllustration(section, context))
}

function groupByTitle(section: Section, scope: Scope, context: SlideContext): Run[] {
  const runs: Run[] = []

  for (const block of section.blocks) {
    const last = runs.at(-1)
    if (block.data?.isDivTitle && !isNotesOnly(block)) registerTitle(block, scope)

    const owner = isNotesOnly(block) ? (last?.owner ?? section) : findOwner(block, section, scope, context)
    if (last?.owner === owner) last.blocks.push(block)
    else runs.push({ owner, blocks: [block] })
  }

  return runs
}

function registerTitle(block: RootContent, scope: Scope): void {
  const div = block.data?.divs?.at(-1)
  if (!div || block.type !== 'paragraph') return

  const { title, above } = findDivTitle(block, scope) ?? scope.heading
  scope.divs.set(div.index, { title: stripNameMarkup(block.children), above: [...above, toPlainText(title)] })
}

function findDivTitle({ data }: RootContent, scope: Scope): Title | undefined {
  return data?.divs?.map(({ index }) => scope.divs.get(index)).findLast(Boolean)
}

function findOwner(block: RootContent, section: Section, scope: Scope, { article }: SlideContext): Title {
  // A quiz has only its choices, and an exercise's text has the position of its heading.
  const isInActivity =
    section.isActivity &&
    (getStartLine(block, article) === section.firstLine || (block.type === 'list' && block === section.blocks[0]))
  const ownDiv = section.divs?.at(-1)
  const isBelowHeading = ownDiv !== undefined && block.data?.divs?.at(-1)?.index === ownDiv.index
  if (isInActivity || isBelowHeading) return section

  return findDivTitle(block, scope) ?? scope.heading
}

function createParts(section: Section, runs: Run[], context: SlideContext): Section[] {
  const { article } = context
  const laterConfig = section.isActivity ? {} : toContinuationConfig(resolveSectionConfig(section, context))
  const starts = runs.map(({ blocks }, at) => (at === 0 ? section.firstLine : getStartLine(blocks[0]!, article)))

  return runs.map((run, at): Section => {
    const isFirst = at === 0
    const findRun = (line: number) => starts.findLastIndex((start, index) => index === 0 || start <= line)
    const lastBlock = run.blocks.findLast(({ data }) => !data?.footnote)

    return {
      ...section,
      ...applyTitle(run, section),
      ...(!isFirst && { config: laterConfig, isContinued: true, isActivity: false }),
      hasDivider: isFirst && run.owner === section && section.hasDivider,
      annotations: section.annotations.filter(({ line }) => findRun(line) === at),
      firstLine: starts[at]!,
      lastLine: lastBlock ? getEndLine(lastBlock, article) : section.lastLine,
    }
  })
}

/** Moves a div's title from the blocks to the heading. One without text of its own stays a block. */
function applyTitle({ owner, blocks }: Run, section: Section): Partial<Section> {
  const [first, ...rest] = blocks
  const startsDiv = first?.data?.isDivTitle && !isNotesOnly(first)
  if (owner === section || (startsDiv && rest.every(isNotesOnly))) return { blocks }

  const { title, above } = owner
  return { title, above, isNamed: true, blocks: startsDiv ? [withData(first, { skipped: true }), ...rest] : blocks }
}

/** Starts a div's first slide at its title, so that a directive or a hidden range for that slide covers it. */
export function includeDivTitle(slides: Slide[], { blocks: [block] }: Section, { article }: SlideContext): Slide[] {
  const [slide, ...rest] = slides
  if (!slide || !block?.data?.isDivTitle) return slides

  const first = Math.min(slide.source.first, getStartLine(block, article))
  return [{ ...slide, source: { ...slide.source, first } }, ...rest]
}
