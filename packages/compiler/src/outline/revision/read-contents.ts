import type { Nodes, RootContent } from 'mdast'
import type { TextLookup } from '../../model/compile-options.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { ImageLookup } from '../../model/image-lookup.ts'
import type { FormattedDraft } from './draft.ts'
import { splitCues } from '../../layout/slides/captions.ts'
import { getStartLine } from '../../model/nodes.ts'
import { OUTLINE_SUFFIX } from '../../model/outline-name.ts'
import { isScript } from '../../model/scripts.ts'
import { isParent } from '../../model/tree.ts'
import { reportInlineLimits } from '../../parse/markdown/inline-limits.ts'
import { readArticle } from '../../parse/read-article.ts'
import { normalizeArticle } from '../../transform/normalize-article.ts'
import { removeFigureNumbers } from '../../transform/number-figures.ts'
import { listPublicBlocks } from '../../transform/public-content.ts'
import { readOutline } from '../read-outline.ts'
import { findSectionIndex } from './draft.ts'
import { hasUnshownInput } from './has-unshown-input.ts'

/** What the compiler reads in a section, in a form that doesn't depend on the section's place. */
export interface SectionContent {
  /** Its public text, URLs and directives. Only for comparing. */
  published: string
  /** The words of its speaker notes. */
  notes: string[]
  /** The words of its script. */
  script: string[]
  /** One of its scenes runs on text that no slide shows. */
  hasUnshownInput?: boolean
}

export interface OutlineContents {
  /** One for each section, and one for what follows them. */
  sections: SectionContent[]
  /** They follow the first slide that refers to them. */
  footnotes: string[]
  unclosedComments: number
  /** The SVG of each code block, by file name. */
  drawings: Map<string, string>
}

const FILE = `draft${OUTLINE_SUFFIX}`

export function printContent(node: Nodes): string {
  if (node.type === 'html' || node.type === 'footnoteReference') return ''

  const values = [
    node.type === 'heading' && '#',
    node.type === 'code' && '```',
    'url' in node && node.url,
    'alt' in node && node.alt,
    'title' in node && node.title,
    'value' in node && node.value,
    ...(isParent(node) ? node.children.map(printContent) : []),
  ]
  return values.filter(Boolean).join(' ')
}

/** A `scene` block's config has line numbers, so its code stands for it. Whether a rule is a break depends on its place. */
function printDirective(directive: PositionedDirective): string {
  const { line, offset, notes, skip, break: isBreak, inputSource, config, ...options } = directive
  const entries = Object.entries({ ...options, ...(!options.code && config) })
  return entries.map(entry => JSON.stringify(entry)).join('')
}

/**
 * Parses an outline as the compiler does, but reads no image and runs no scene.
 * @throws {ArticleError} if it is invalid
 */
export function readContents(formatted: FormattedDraft, findText?: TextLookup): OutlineContents {
  const { markdown, drawings } = readOutline(formatted.text, FILE)!
  const findImage: ImageLookup = url => ({ url, width: 800, height: 450, isDownloaded: true })
  const parsed = readArticle(markdown, FILE, findText)
  const article = removeFigureNumbers(
    reportInlineLimits(markdown, FILE, () =>
      normalizeArticle(parsed, { language: 'en', findImage, diagrams: new Map() }),
    ),
  )

  const sections = formatted.starts.map((): SectionContent => ({ published: '', notes: [], script: [] }))
  const footnotes: string[] = []
  const getSection = (line: number) => sections[Math.max(0, findSectionIndex(formatted, line))]!
  function addBlock(block: RootContent, line: number, isPublic: boolean): void {
    const text = printContent(block)
    if (block.data?.footnote) footnotes.push(`${isPublic} ${text.replace(/[\s\p{N}]/gu, '')}`)
    else if (isPublic) getSection(line).published += text.replace(/\s/g, '')
    else getSection(line)[isScript(block) ? 'script' : 'notes'].push(...(text.match(/\p{L}+|\p{N}+/gu) ?? []))
  }

  const publicBlocks = new Set(listPublicBlocks(article))
  for (const block of article.tree.children) {
    const line = getStartLine(block, article)
    const { shown, cues } = splitCues(block)
    addBlock(shown, line, publicBlocks.has(block))
    for (const cue of cues) addBlock(cue, line, false)
  }
  for (const directive of [...article.directives, ...article.slideDirectives]) {
    getSection(directive.line).published += printDirective(directive)
    if (hasUnshownInput(directive)) getSection(directive.line).hasUnshownInput = true
    for (const note of directive.notes ?? []) addBlock(note, directive.line, false)
  }

  return {
    sections,
    footnotes,
    unclosedComments: article.report.warnings.filter(({ code }) => code === 'unclosed-comment').length,
    drawings: new Map([...drawings].map(([name, { source }]) => [name, source])),
  }
}
