import type { Literal, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../article.ts'
import type { FoundFormula } from './find.ts'
import type { Macros, SetFormula } from './tex.ts'
import { parseMarkdown } from '../parse.ts'
import { joinTexts, lineOf, text } from '../tree.ts'
import { CLOSE, FILLER, OPEN } from './find.ts'
import { setFormula, takeMacros } from './tex.ts'

/** A formula in a sentence; `value` is its TeX. The names are those of mdast-util-math. */
export interface InlineMath extends Literal { type: 'inlineMath', data: SetFormula & Literal['data'] }
/** A formula that stands for itself. */
export interface Math extends Literal { type: 'math', data: SetFormula & Literal['data'] }

declare module 'mdast' {
  interface PhrasingContentMap { inlineMath: InlineMath }
  interface RootContentMap { inlineMath: InlineMath, math: Math }
  interface BlockContentMap { math: Math }
}

const RE_SIGN = new RegExp(`${OPEN}(\\d+)${CLOSE}(?:\\s*${FILLER})*`, 'g')

/**
 * Puts the formulas that were hidden from Markdown back into its tree:
 * as KaTeX will set them or, where it can't, as code, with a warning.
 */
export function settleFormulas(article: Article): Article {
  const { formulas } = article
  if (formulas.length === 0)
    return article
  const macros: Macros = new Map()
  const bare = formulas.map(formula => ({ ...formula, tex: takeMacros(formula.tex, macros) }))

  const settleOne = (formula: FoundFormula, node: Nodes): Nodes[] => {
    if (formula.tex.trim() === '')
      return []
    const set = setFormula(formula, macros)
    if (set) {
      return [
        {
          type: 'inlineMath',
          value: set.tex,
          data: { ...set, isDisplay: formula.isDisplay },
          position: node.position,
        } as InlineMath,
      ]
    }
    if (!/\\[a-z]/i.test(formula.tex))
      return wordsOf(formula.source)
    article.report.warn(lineOf(node, article), `KaTeX can't set the formula ${brief(formula.tex)}: it is shown as code`)
    return [{ type: 'inlineCode', value: formula.tex.replace(/\s+/g, ' ').trim(), position: node.position }]
  }

  const settleText = (value: string, node: Nodes): Nodes[] => {
    const out: Nodes[] = []
    let from = 0
    for (const match of value.matchAll(RE_SIGN)) {
      out.push(text(value.slice(from, match.index)), ...settleOne(bare[Number(match[1])]!, node))
      from = match.index + match[0].length
    }
    return from === 0 ? [node] : [...out, text(value.slice(from))]
  }

  const settle = (node: Nodes, isTop: boolean): Nodes[] => {
    if (node.type === 'text')
      return settleText(node.value, node)
    const restored = restore(node, formulas, macros)
    if (!('children' in restored))
      return [restored]
    const children = (restored.children as Nodes[]).flatMap(child => settle(child, false))
    const whole = { ...restored, children: joinTexts(children as PhrasingContent[]) } as Nodes
    return isTop && whole.type === 'paragraph' ? splitAtDisplays(whole) : [whole]
  }

  const children = article.tree.children.flatMap(block => settle(block, true)) as RootContent[]
  return { ...article, tree: { ...article.tree, children } }
}

/** What was taken for a formula, read as Markdown after all; tags in it are text, as HTML was looked at before. */
function wordsOf(source: string): PhrasingContent[] {
  const [only] = parseMarkdown(source).children
  return only?.type === 'paragraph' ? only.children.map(withoutTags) : [text(source)]
}

function withoutTags<T extends Nodes>(node: T): T {
  if (node.type === 'html')
    return text(node.value) as T
  return 'children' in node ? { ...node, children: (node.children as Nodes[]).map(withoutTags) } : node
}

/** Code, addresses and alternative texts hold no formulas: there the article's own text comes back. */
function restore(node: Nodes, formulas: FoundFormula[], macros: Macros): Nodes {
  const back = <T>(value: T): T =>
    typeof value === 'string' ? (value.replace(RE_SIGN, (_, i) => formulas[Number(i)]!.source) as T) : value
  const said = (value: string | null | undefined) =>
    value?.replace(RE_SIGN, (_, i) => setFormula(formulas[Number(i)]!, macros)?.words ?? formulas[Number(i)]!.source)
  if (node.type === 'image')
    return { ...node, url: back(node.url), alt: said(node.alt), title: said(node.title) }
  if (node.type === 'link')
    return { ...node, url: back(node.url) }
  return 'value' in node ? { ...node, value: back(node.value) } as Nodes : node
}

/** A paragraph with formulas that stand for themselves becomes what is before, between and after them. */
function splitAtDisplays(block: Paragraph): RootContent[] {
  const out: RootContent[] = []
  let words: PhrasingContent[] = []
  const close = () => {
    if (words.some(child => child.type !== 'text' || /[\p{L}\p{N}]/u.test(child.value)))
      out.push({ ...block, children: words })
    words = []
  }
  for (const child of block.children) {
    if (child.type !== 'inlineMath' || !(child.data as { isDisplay?: boolean }).isDisplay) {
      words.push(child)
      continue
    }
    close()
    // One in a footnote, an answer or the presenter's words stays a part of them.
    const { anchors, ...whose } = block.data ?? {}
    const data = { ...whose, ...child.data }
    out.push({ ...child, type: 'math', data, position: child.position ?? block.position } as Math)
  }
  close()
  return out
}

function brief(tex: string): string {
  const line = tex.replace(/\s+/g, ' ').trim()
  return line.length > 60 ? `${line.slice(0, 59)}…` : line
}
