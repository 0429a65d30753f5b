import type { Nodes, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { getStartLine } from '../../model/nodes.ts'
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
  const resolve = (node: Nodes): Nodes[] => {
    if (!('children' in node)) return [node]
    const children = (node.children as Nodes[]).flatMap(resolve)
    if (node.type !== 'link') return [{ ...node, children } as Nodes]
    // An HTML anchor is parsed as a link without a URL.
    if (node.url === '') return children
    const lesson = options.findLink?.(node.url)
    const url = lesson ? lesson.href : resolveUrl(node.url, resolveAnchor)
    if (url) return [{ ...node, url, children } as Nodes]

    const download = lesson ? undefined : resolveDownload(node.url)
    if (download)
      return download.link
        ? [toDownloadNode({ ...node, children: children as PhrasingContent[] }, download.link)]
        : children

    broken[lesson || node.url.startsWith('#') ? 'to a missing heading' : 'outside the deck'].push({
      url: node.url,
      line: getStartLine(node, article),
    })
    return children
  }
  const resolveAll = (blocks: RootContent[]) => blocks.flatMap(resolve) as RootContent[]
  const resolved = slides.map(slide => ({
    ...slide,
    title: slide.title.flatMap(unwrapLinks),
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

/** Replaces links with their text, for titles. */
function unwrapLinks(node: PhrasingContent): PhrasingContent[] {
  if (!('children' in node)) return [node]
  const children = (node.children as PhrasingContent[]).flatMap(unwrapLinks)
  return node.type === 'link' ? children : [{ ...node, children } as PhrasingContent]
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
  // eslint-disable-next-line no-control-regex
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
