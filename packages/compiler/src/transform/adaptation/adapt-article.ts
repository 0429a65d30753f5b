/**
 * `extends:` adapts a base article. Both files are normalized on their own, so private content is removed, and files
 * are resolved, exactly as in an ordinary article. Only then are their sections joined.
 */
import type { Nodes } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { BaseArticle } from '../../model/compile-options.ts'
import type { DeckEntry } from '../../model/deck-config.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { NamedPart, Part } from './split-into-parts.ts'
import GithubSlugger from 'github-slugger'
import { createUniqueSlug, getSlugText, parseHeading } from '../../model/headings.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { createText, getStartLine } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { readArticle } from '../../parse/read-article.ts'
import { normalizeArticle } from '../normalize-article.ts'
import { describeUnknownSection, findSection } from './find-section.ts'
import { hideSections } from './hide-sections.ts'
import { findSubtreeEnd, isClosing, joinParts, splitIntoParts } from './split-into-parts.ts'

interface AdaptOptions {
  base?: BaseArticle
  deckConfig?: DeckEntry
}

export interface AdaptedArticle {
  article: Article
  /** Without the entries and redirects of hidden slides. */
  deckConfig?: DeckEntry
  hiddenIds: ReadonlySet<string>
}

/** A caller that compiles on every save passes the same object, for one language. */
const normalizedBases = new WeakMap<BaseArticle, Article>()

/** Splits an article into the part before the first heading, and its sections. */
function readParts(article: Article): [preamble: Part, sections: NamedPart[]] {
  const slugger = new GithubSlugger()
  const [preamble, ...parts] = splitIntoParts(article)
  const sections = parts.map((part, at) => {
    const { id } = parseHeading(part.heading!)
    const hadChildren = (parts[at + 1]?.depth ?? 0) > part.depth
    return { ...part, id: createUniqueSlug(slugger, getSlugText(part.heading!), id), hadChildren }
  })
  return [preamble!, sections]
}

/** Gives a new ID to each section whose ID the base article uses, so that it doesn't take over that slide's options. */
function renameDuplicates(sections: NamedPart[], taken: Set<string>): Map<string, string> {
  const used = new Set([...taken, ...sections.map(({ id }) => id)])
  const renamed = new Map<string, string>()
  for (const section of sections.filter(({ id }) => taken.has(id))) {
    const { article, heading, id } = section
    let number = 1
    while (used.has(`${id}-${number}`)) number++
    used.add((section.id = `${id}-${number}`))
    renamed.set(id, section.id)
    const { title, id: explicit } = parseHeading(heading!)
    section.heading = { ...heading!, children: [...title, createText(` {#${section.id}}`)] }
    if (explicit === id) {
      const message = `id ${id} is used by the talk, so this heading gets ${section.id}. Rename it, or add ${id} to hide`
      article.report.warn(getStartLine(heading!, article), message, 'duplicate-id')
    }
  }
  return renamed
}

/** Inserts each section after the one that it names, or else after the previous one, or before the closing slide. */
function insertSections(parts: NamedPart[], sections: NamedPart[], { report }: Article): void {
  /** The last section inserted after each anchor. */
  const latest = new Map<NamedPart | 'cover', NamedPart>()
  let group: { anchor?: NamedPart | 'cover'; sourceDepth: number; depth: number; last?: NamedPart } | undefined
  let at = 0
  for (const section of sections) {
    const { after, line = 0 } = section.directives.findLast(({ after }) => after !== undefined) ?? {}
    const target = after === undefined || after === 'cover' ? after : findSection(after, parts)
    if (after !== undefined && !target)
      report.warn(line, `slide: after: ${describeUnknownSection(after, parts)}`, 'unknown-section')

    if (target) {
      // A section of a hidden chapter has no place of its own any more.
      const encloses = (part: NamedPart, i: number) =>
        part.isHidden && parts.slice(i, findSubtreeEnd(parts, i)).includes(target as NamedPart)
      const anchor = target === 'cover' ? target : (parts.find(encloses) ?? target)
      const previous = latest.get(anchor) ?? anchor
      at = previous === 'cover' ? 0 : findSubtreeEnd(parts, parts.indexOf(previous))
      group = { anchor, sourceDepth: section.depth, depth: (anchor === 'cover' ? parts[0]! : anchor).depth }
    } else if (!group) {
      const closing = parts.findIndex(isClosing)
      at = closing < 0 ? parts.length : closing
      group = { sourceDepth: section.depth, depth: (parts[closing] ?? parts[0]!).depth }
    }
    group.sourceDepth = Math.min(group.sourceDepth, section.depth)
    if (group.anchor && section.depth === group.sourceDepth) latest.set(group.anchor, section)
    section.depth = Math.min(6, group.depth + section.depth - group.sourceDepth)
    parts.splice(at++, 0, section)
  }
}

/** Hides the headings that only grouped sections which are now hidden or elsewhere. */
function hideEmptyGroups(parts: NamedPart[]): void {
  let nextDepth = 0
  for (const part of parts.toReversed()) {
    const isEmpty = part.blocks.length === 0 && part.directives.every(({ after }) => after !== undefined)
    part.isHidden ||= part.hadChildren && isEmpty && nextDepth <= part.depth
    if (!part.isHidden) nextDepth = part.depth
  }
}

/** Changes the targets of a part's `#id` links. A link whose target becomes undefined is replaced by its text. */
function rewriteLinks<T extends Pick<Part, 'blocks' | 'directives'>>(
  part: T,
  rewrite: (id: string) => string | undefined,
): T {
  function exit(node: Nodes): Nodes | Nodes[] | undefined {
    if (node.type !== 'link' || !node.url.startsWith('#')) return undefined

    const id = rewrite(node.url.slice(1))
    return id === undefined ? node.children : { ...node, url: `#${id}` }
  }

  const directives = part.directives.map(directive =>
    directive.notes ? { ...directive, notes: rewriteTree(directive.notes, { exit }) } : directive,
  )
  return { ...part, blocks: rewriteTree(part.blocks, { exit }), directives }
}

/** Removes a title heading from the sections and returns it. As in any article, it is the only level 1 heading. */
function extractTitle(preamble: Part, sections: NamedPart[]): NamedPart[] {
  const [first, ...rest] = sections
  const isTitle =
    first?.depth === 1 &&
    preamble.blocks.length === 0 &&
    rest.every(({ depth }) => depth > 1) &&
    (rest.length > 0 || first.blocks.length === 0) &&
    first.directives.every(({ after }) => after === undefined)
  return isTitle ? sections.splice(0, 1) : []
}

function reportUnusedPlacements(parts: Pick<Part, 'directives'>[], { report }: Article, fix: string): void {
  for (const { after, line } of parts.flatMap(({ directives }) => directives)) {
    if (after !== undefined) report.warn(line, `slide: after has no effect here. ${fix}`, 'directive-not-applied')
  }
}

function getRedirects(deckConfig?: DeckEntry): Record<string, string> {
  return (deckConfig?.headmatter?.moved ?? {}) as Record<string, string>
}

/** Joins a normalized article with its base article. Returns any other article unchanged. */
export function adaptArticle(own: Article, language: string, { base, deckConfig }: AdaptOptions): AdaptedArticle {
  if (!base || !own.meta.extends) {
    reportUnusedPlacements([own], own, 'It places a section in a file that has extends: kubernetes')
    return { article: own, deckConfig, hiddenIds: new Set() }
  }
  const inherited =
    normalizedBases.get(base) ??
    normalizeArticle(readArticle(base.source, base.file, base.findText), { language, diagrams: new Map() })
  normalizedBases.set(base, inherited)
  const [basePreamble, parts] = readParts(inherited)
  const [preamble, sections] = readParts(own)
  const title = extractTitle(preamble, sections)
  reportUnusedPlacements([preamble], own, 'Move it below the heading of the section to insert')

  const closing = parts.find(isClosing)
  const hasOwnClosing = sections.some(isClosing)
  hideSections(parts, own, getRedirects(deckConfig))
  if (closing && hasOwnClosing) closing.isHidden = true
  const taken = new Set(['cover', 'end', ...parts.flatMap(({ id, isHidden }) => (isHidden ? [] : id))])
  const renamed = renameDuplicates([...title, ...sections], taken)
  insertSections(parts, sections, own)
  hideEmptyGroups(parts)

  const hiddenIds = new Set(parts.flatMap(part => (part.isHidden && part.article === inherited ? part.id : [])))
  if (closing?.isHidden) hiddenIds.add('end')
  const isGone = (id: string) => hiddenIds.has(id) && !sections.some(section => section.id === id)
  const visible = [basePreamble, preamble, ...title, ...parts.filter(part => !part.isHidden || part === closing)].map(
    (part): Part => {
      if (part.article === own) return { ...rewriteLinks(part, id => renamed.get(id) ?? id), isAdded: true }
      if (part !== closing || !closing.isHidden) return rewriteLinks(part, id => (isGone(id) ? undefined : id))
      // The default closing slide takes its place, so that the appendix remains one.
      const ends = hasOwnClosing ? [] : part.directives.filter(({ end }) => end)
      const directives = ends.map(({ line, offset }) => ({ end: true as const, config: {}, line, offset }))
      return { ...part, heading: undefined, blocks: [], directives, slideDirectives: [] }
    },
  )
  const meta = {
    ...own.meta,
    title: own.meta.title ?? (title.length > 0 ? undefined : inherited.meta.title),
    description: own.meta.description ?? inherited.meta.description,
    subtitle: own.meta.subtitle ?? inherited.meta.subtitle,
  }
  const moved = getRedirects(deckConfig)
  const filter = <T>(table: Record<string, T>, isKept: (key: string, value: T) => boolean) =>
    Object.fromEntries(Object.entries(table).filter(([key, value]) => isKept(key, value)))
  return {
    article: {
      ...joinParts(visible, own),
      meta,
      hiddenIds: new Set([...own.hiddenIds, ...inherited.hiddenIds, ...hiddenIds]),
    },
    deckConfig: deckConfig && {
      ...deckConfig,
      headmatter: { ...deckConfig.headmatter, moved: filter(moved, (_, to) => !hiddenIds.has(to.split('?')[0]!)) },
      slides: filter(deckConfig.slides ?? {}, key => !hiddenIds.has(key.split('/')[0]!)),
    },
    hiddenIds,
  }
}

/** Leaves out the illustrations of hidden slides, and moves the others' diagnostics to the joined article's lines. */
export function adaptIllustrations(
  illustrations: ReadonlyMap<string, Illustration>,
  { directives, locateLine }: Article,
  hiddenIds: ReadonlySet<string>,
): ReadonlyMap<string, Illustration> {
  if (!locateLine) return illustrations
  const adapted = new Map([...illustrations].filter(([key]) => !hiddenIds.has(key)))
  for (const { config, line } of directives) {
    const key = getIllustrationKey(config) ?? ''
    const illustration = illustrations.get(key)
    const shift = line - locateLine(line).line
    const diagnostics = illustration?.diagnostics?.map(each => ({ ...each, line: each.line + shift }))
    if (illustration && diagnostics) adapted.set(key, { ...illustration, diagnostics })
  }
  return adapted
}
