/**
 * `extends:` adapts a base article. Both files are normalized on their own, so private content is removed, and files
 * are resolved, exactly as in an ordinary article. Only then are their sections joined.
 */
import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Article } from '../../model/article.ts'
import type { BaseArticle, CompileOptions } from '../../model/compile-options.ts'
import type { DeckEntry } from '../../model/deck-config.ts'
import type { NamedPart, Part } from './split-into-parts.ts'
import { parseHeading } from '../../model/headings.ts'
import { toPlainText } from '../../model/nodes.ts'
import { readArticle } from '../../parse/read-article.ts'
import { normalizeArticle } from '../normalize-article.ts'
import { adaptDeckConfig, getRedirects } from './adapt-deck-config.ts'
import { hideEmptyGroups, hideSections } from './hide-sections.ts'
import { matchSections, renameDuplicates, replacesWhole, reportSimilarIds } from './match-sections.ts'
import { mergeSection } from './merge-section.ts'
import { placeSections, reportUnusedPlacements } from './place-sections.ts'
import { renameLinks } from './rename-links.ts'
import { getSlideId, isClosing, joinParts, readSections } from './split-into-parts.ts'

type AdaptOptions = Pick<CompileOptions, 'base' | 'deckConfig' | 'diagrams' | 'findBaseImage'>

export interface AdaptedArticle {
  article: Article
  /** Without the entries and redirects of hidden slides. */
  deckConfig?: DeckEntry
  hiddenIds: ReadonlySet<string>
}

/** A caller that compiles on every save passes the same object. */
const parsedBases = new WeakMap<BaseArticle, Article>()

function readBase(base: BaseArticle, language: string, { diagrams = new Map(), findBaseImage }: AdaptOptions): Article {
  const parsed = parsedBases.get(base) ?? readArticle(base.source, base.file, base.findText)
  parsedBases.set(base, parsed)
  return normalizeArticle(parsed, { language, diagrams, findImage: findBaseImage })
}

/** Removes a title heading from the sections and returns it. As in any article, it is the only level 1 heading. */
function extractTitle(preamble: Part, sections: NamedPart[]): NamedPart[] {
  const [first, ...rest] = sections
  const isTitle =
    first?.depth === 1 &&
    !first.stock &&
    preamble.blocks.length === 0 &&
    rest.every(({ depth }) => depth > 1) &&
    (rest.length > 0 || first.blocks.length === 0) &&
    first.directives.every(({ after }) => after === undefined)
  return isTitle ? sections.splice(0, 1) : []
}

/** The default closing slide takes the place of a hidden one, so that the appendix remains one. */
function emptyClosing(closing: NamedPart): NamedPart {
  const directives = closing.directives
    .filter(({ end }) => end)
    .map(({ line, offset }) => ({ end: true as const, config: {}, line, offset }))
  return { ...closing, heading: undefined, blocks: [], directives, slideDirectives: [] }
}

/** Lists the stock sections, and `end`, whose content and options are gone. */
function listHiddenIds(stock: NamedPart[]): Set<string> {
  const hidden = stock.filter(({ isHidden, changes }) => isHidden || (changes && replacesWhole(changes)))
  return new Set(hidden.flatMap(part => [part.id, getSlideId(part)]))
}

function mergeMeta(own: Article, inherited: Article, cover: NamedPart, hasTitleHeading: boolean): ArticleMeta {
  const coverTitle = cover.changes && toPlainText(parseHeading(cover.changes.heading!).title)
  return {
    ...own.meta,
    title: own.meta.title ?? (hasTitleHeading ? undefined : coverTitle || inherited.meta.title),
    description: own.meta.description ?? inherited.meta.description,
    subtitle: own.meta.subtitle ?? inherited.meta.subtitle,
  }
}

/** Joins a normalized article with its base article. Returns any other article unchanged. */
export function adaptArticle(own: Article, language: string, options: AdaptOptions): AdaptedArticle {
  if (!options.base || !own.meta.extends) {
    reportUnusedPlacements(own, own, 'It places a section in a file that has extends: kubernetes')
    return { article: own, deckConfig: options.deckConfig, hiddenIds: new Set() }
  }

  const inherited = readBase(options.base, language, options)
  const stock = readSections(inherited)
  const [preamble, ...sections] = readSections(own).map((part): NamedPart => ({ ...part, isAdded: true }))
  reportUnusedPlacements(preamble!, own, 'Move it below the heading of the section to insert')

  const closing = stock.find(isClosing)
  const hasOwnClosing = sections.some(isClosing)
  hideSections(stock, sections, own, getRedirects(options.deckConfig))
  if (closing && hasOwnClosing) closing.isHidden = true

  matchSections(sections, stock)
  reportSimilarIds(sections, stock)
  const title = extractTitle(preamble!, sections)
  const renamed = renameDuplicates([...title, ...sections], stock)
  const placed = placeSections(stock, sections, own)
  hideEmptyGroups(placed)

  const hiddenIds = listHiddenIds(stock)
  const deckConfig = options.deckConfig && adaptDeckConfig(options.deckConfig, { stock, placed, hiddenIds })

  const [cover, ...body] = placed.flatMap(part => {
    if (!part.isHidden) return part
    return part === closing && !hasOwnClosing ? emptyClosing(part) : []
  })
  const parts = [cover!, preamble!, ...title, ...body]
    .flatMap(part => mergeSection(part, deckConfig?.slides?.[getSlideId(part)]))
    .map(part => (part.article === own ? renameLinks(part, renamed) : part))

  return {
    article: {
      ...joinParts(parts, own),
      meta: mergeMeta(own, inherited, cover!, title.length > 0),
      hiddenIds: new Set([...own.hiddenIds, ...inherited.hiddenIds, ...hiddenIds]),
    },
    deckConfig,
    hiddenIds,
  }
}
