/** Names what the earlier version of a slide had, and the new one lacks. */
import type { Root } from 'mdast'
import { parseHtmlComment } from '../../model/html-comments.ts'
import { toPlainText } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { parseDirective } from '../../parse/directives/parse-directive.ts'
import { parseMarkdown } from '../../parse/markdown/parse.ts'
import { scanSource } from '../../parse/scanner/scan-source.ts'
import { readSpan } from '../../parse/scanner/spans.ts'

/** A crop, and the number in a changed drawing's new name. */
const RE_VERSION = /#.*|-\d+(?=\.drawing\.svg)/g

function listTables(tree: Root): string[] {
  return findNodes(tree, 'table').map(
    ({ children: [header] }) => `the table "${header!.children.map(cell => toPlainText(cell)).join(' | ')}"`,
  )
}

function listCodeBlocks(tree: Root): string[] {
  return findNodes(tree, 'code')
    .filter(({ lang }) => lang !== 'mermaid')
    .map(({ value }) => `the code block "${value.trim().split('\n')[0]}"`)
}

function listDiagrams(tree: Root): string[] {
  return findNodes(tree, 'code').flatMap(({ lang }) => (lang === 'mermaid' ? 'a Mermaid diagram' : []))
}

/** An edited or translated block isn't lost, so these are counted. */
function listMissingBlocks(earlier: string[], current: string[]): string[] {
  const changed = earlier.filter(name => !current.includes(name))
  const count = earlier.length - current.length
  return count > 0 ? [...changed, ...earlier].slice(0, count) : []
}

/** Lists the lost pictures, tables, code blocks and diagrams. */
export function listLostBlocks(slide: string, earlier: string): string[] {
  const before = parseMarkdown(earlier)
  const after = parseMarkdown(slide)
  const shown = new Set(findNodes(after, 'image').map(({ url }) => url.replace(RE_VERSION, '')))
  const pictures = findNodes(before, 'image').filter(({ url }) => !shown.has(url.replace(RE_VERSION, '')))

  return [
    ...pictures.map(({ url }) => `the picture ${url}`),
    ...[listTables, listCodeBlocks, listDiagrams].flatMap(list => listMissingBlocks(list(before), list(after))),
  ]
}

function listDirectives(slide: string): { text: string; keys: string[] }[] {
  return scanSource(slide).comments.html.flatMap(span => {
    const { kind, content = '' } = parseHtmlComment(readSpan(slide, span)) ?? {}
    if (kind !== 'slide') return []

    const { config, ...options } = parseDirective(content).directive
    return { text: content.replace(/\s+/g, ' ').trim(), keys: Object.keys({ ...options, ...config }) }
  })
}

/** A directive with another value isn't lost. */
export function listLostDirectives(slide: string, earlier: string): string[] {
  const current = new Set(listDirectives(slide).flatMap(({ keys }) => keys))
  return listDirectives(earlier)
    .filter(({ keys }) => keys.some(key => !current.has(key)))
    .map(({ text }) => `<!-- slide: ${text} -->`)
}
