import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { getStartLine } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { createDownloadResolver, suggestDownload, toDownloadNode } from './download-links.ts'
import { createAnchorResolver } from './route-aliases.ts'

const RE_WEB = /^(?:https?:\/\/|mailto:|tel:)/i
const RE_ANY_SCHEME = /^[a-z][a-z0-9+.-]*:/i

/**
 * Points `#anchor` links at their slide and keeps links to lessons, downloads and the web. Any other link
 * is replaced by its text, with a warning.
 */
export function resolveLinks(slides: Slide[], context: TransformContext): Slide[] {
  const { article, structure, options } = context
  const resolveDownload = createDownloadResolver(context)
  const resolveAnchor = createAnchorResolver(slides, structure)
  const broken: Record<'to a missing heading' | 'outside the deck', BrokenLink[]> = {
    'to a missing heading': [],
    'outside the deck': [],
  }

  function resolveLink(node: Nodes): Nodes | Nodes[] | undefined {
    if (node.type !== 'link') return undefined
    // An HTML anchor is parsed as a link without a URL.
    if (node.url === '') return node.children

    const lesson = options.findLink?.(node.url)
    const url = lesson ? lesson.href : resolveUrl(node.url, resolveAnchor)
    if (url) return { ...node, url }

    const download = lesson ? undefined : resolveDownload(node.url)
    if (download) return download.link ? toDownloadNode(node, download.link) : node.children

    const anchor = node.url.startsWith('#') ? decodeUrl(node.url.slice(1)) : undefined
    const hasHeading = structure.sections.some(({ anchors }) => anchor && anchors.includes(anchor))
    if ((options.short || options.editedSlides) && hasHeading) return node.children

    const line = getStartLine(node, article)
    if (anchor && article.hiddenIds.has(anchor)) {
      const message = `link to ${truncateUrl(node.url)} leads to a hidden section, so only its text is kept`
      article.report.notify(line, message, 'broken-link')
      return node.children
    }

    const where = lesson || node.url.startsWith('#') ? 'to a missing heading' : 'outside the deck'
    broken[where].push({ url: node.url, line })
    return node.children
  }

  const resolveAll = (blocks: RootContent[]) => rewriteTree(blocks, { exit: resolveLink })
  const resolved = slides.map(slide => ({
    ...slide,
    title: rewriteTree(slide.title, { exit: resolveTitleLink }),
    body: resolveAll(slide.body),
    notes: resolveAll(slide.notes),
    footnotes: slide.footnotes && resolveAll(slide.footnotes),
    slots: slide.slots.map(slot => ({ ...slot, nodes: resolveAll(slot.nodes) })),
  }))

  for (const [where, links] of Object.entries(broken)) reportBrokenLinks(links, where, article)
  return resolved
}

interface BrokenLink {
  url: string
  line: number
}

const MAX_LISTED_URLS = 3

/** Reports all links in one warning: a page can have dozens of links to its neighbours. */
function reportBrokenLinks(links: BrokenLink[], where: string, { report }: Article): void {
  const sorted = links.toSorted((a, b) => a.line - b.line)
  const urls = [...new Set(sorted.map(({ url }) => truncateUrl(url)))]
  const others = urls.length - MAX_LISTED_URLS
  const named = urls.slice(0, others > 1 ? MAX_LISTED_URLS : undefined).join(', ')
  const fileFix = where === 'outside the deck' ? suggestDownload(sorted.map(({ url }) => url)) : ''
  if (sorted.length > 0) {
    report.warn(
      sorted[0]!.line,
      urls.length === 1
        ? `link to ${named} leads ${where}, so only its text is kept. Fix the anchor or use a full URL${fileFix}`
        : `links to ${named}${others > 1 ? ` and ${others} others` : ''} lead ${where}, ` +
            `so only their text is kept. Fix the anchors or use full URLs${fileFix}`,
      'broken-link',
    )
  }
}

/** A title keeps only a link to the web. Any other is usually the heading's own anchor. */
function resolveTitleLink(node: Nodes): Nodes | Nodes[] | undefined {
  if (node.type !== 'link') return undefined

  const url = toExternalUrl(node.url)
  return url ? { ...node, url } : node.children
}

function resolveUrl(url: string, resolveAnchor: (anchor: string) => string | undefined): string | undefined {
  const clean = stripControlCharacters(url)
  if (clean.startsWith('#')) {
    const alias = resolveAnchor(decodeUrl(clean.slice(1)))
    return alias && `/${encodeURIComponent(alias)}`
  }
  return toExternalUrl(url)
}

function stripControlCharacters(url: string): string {
  // oxlint-disable-next-line no-control-regex
  return url.replace(/[\u0000-\u0020\u007F]+/g, ' ').trim()
}

/** Returns a web, mailto or tel URL. Returns undefined for relative files, scripts and other schemes. */
export function toExternalUrl(url: string): string | undefined {
  const clean = stripControlCharacters(url)
  if (RE_WEB.test(clean)) return clean.replace(/ /g, '%20')
  if (clean.startsWith('//')) return `https:${clean.replace(/ /g, '%20')}`
  return !RE_ANY_SCHEME.test(clean) && /^[\w.-]+@[\w-]+\.[\w.-]+$/.test(clean) ? `mailto:${clean}` : undefined
}

function truncateUrl(url: string): string {
  const line = url.replace(/\s+/g, ' ')
  return line.length > 60 ? `${line.slice(0, 59)}…` : line
}
