import type { Nodes, Paragraph, Parents, PhrasingContent, RootContent } from 'mdast'
import type { Article, Macros, SourceFormula } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { InlineMath, Math } from '../model/mdast.ts'
import type { GuessedMacro } from '../text/math/render-formula.ts'
import { countLineBreaks } from '../model/count-line-breaks.ts'
import { createText, getStartLine, mergeTextNodes } from '../model/nodes.ts'
import { FORMULA_END, FORMULA_LINE, FORMULA_START } from '../model/sentinel-characters.ts'
import { isParent, rewriteTree } from '../model/tree.ts'
import { parseMarkdown } from '../parse/markdown/parse.ts'
import { createEquationNumberer } from '../text/math/number-equations.ts'
import { extractMacros, renderFormula, stackLines } from '../text/math/render-formula.ts'

const RE_PLACEHOLDER = new RegExp(`${FORMULA_START}(\\d+)${FORMULA_END}(?:\\s*${FORMULA_LINE})*`, 'g')
const RE_DISPLAY_ENVIRONMENT =
  /^\s*(?:\\displaystyle\s*)?\\begin\{(?:equation|align|gather|eqnarray|multline|flalign|displaymath|split|subequations|CD)/

/** Replaces placeholders in the tree with math nodes. Formulas that KaTeX rejects become code, with a warning. */
export function restoreFormulas(article: Article): Article {
  const { formulas } = article
  if (formulas.length === 0) return article
  // A public definition replaces a hidden one.
  const macros: Macros = new Map(article.hiddenMacros)
  const bare = formulas.map(formula => ({ ...formula, tex: extractMacros(formula.tex, macros) }))

  const numberEquations = createEquationNumberer()
  const reported = new Set<string>()
  const reportGuess = ({ name, isConventional }: GuessedMacro, node: Nodes) => {
    if (reported.has(name)) return
    reported.add(name)

    const effect = isConventional ? 'it gets its usual meaning' : 'only its name is shown'
    const message = `the macro ${name} isn't defined, so ${effect}. Define it in a formula: $\\newcommand{${name}}{…}$`
    article.report[isConventional ? 'notify' : 'warn'](getStartLine(node, article), message, 'invalid-formula')
  }

  const renderPlaceholder = (formula: SourceFormula, node: Nodes): Nodes[] => {
    if (formula.tex.trim() === '') return []
    const stacked = stackLines(formula)
    const result = (stacked && renderFormula(stacked, macros)) ?? renderFormula(formula, macros)
    if (result) {
      const { guesses, ...unnumbered } = result
      const rendered = formula.isDisplay ? numberEquations(unnumbered) : unnumbered
      for (const guess of guesses) reportGuess(guess, node)
      return [
        {
          type: 'inlineMath',
          value: rendered.tex,
          data: { ...rendered, isDisplay: formula.isDisplay, lineBreaks: formula.source.split('\n').length - 1 },
          position: node.position,
        } as InlineMath,
      ]
    }
    if (!/\\[a-z]/i.test(formula.tex)) return parseAsInlineMarkdown(formula.source)
    article.report.warn(
      getStartLine(node, article),
      `KaTeX can't render the formula ${truncateTex(formula.tex)}, so it is shown as code. Check its syntax`,
      'invalid-formula',
    )
    return [{ type: 'inlineCode', value: formula.tex.replace(/\s+/g, ' ').trim(), position: node.position }]
  }

  const restoreText = (value: string, node: Nodes): Nodes[] => {
    const out: Nodes[] = []
    let from = 0
    for (const match of value.matchAll(RE_PLACEHOLDER)) {
      const formula = bare[Number(match[1])]!
      // Notebooks put display environments in single dollars too.
      const isDisplay = formula.isDisplay || (RE_DISPLAY_ENVIRONMENT.test(formula.tex) && isSetApart(formula, match))
      out.push(createText(value.slice(from, match.index)), ...renderPlaceholder({ ...formula, isDisplay }, node))
      from = match.index + match[0].length
    }
    return from === 0 ? [node] : [...out, createText(value.slice(from))]
  }

  const restoreNode = (node: Nodes, parent?: Parents): Nodes | Nodes[] => {
    if (node.type === 'text') return restoreText(node.value, node)

    const restored = restoreSourceText(node, formulas, macros)
    if (!isParent(restored)) return restored

    const merged = { ...restored, children: mergeTextNodes(restored.children as PhrasingContent[]) } as Nodes
    return !parent && merged.type === 'paragraph' ? splitAtDisplays(merged) : merged
  }

  const children = rewriteTree(article.tree.children, { exit: restoreNode })
  return {
    ...article,
    tree: { ...article.tree, children },
    directives: article.directives.map(directive => restoreCredit(directive, formulas)),
    slideDirectives: article.slideDirectives.map(directive => restoreCredit(directive, formulas)),
  }
}

/** Whether a formula has several lines, or starts and ends its line. */
function isSetApart({ source }: SourceFormula, { 0: placeholder, index, input }: RegExpExecArray): boolean {
  const end = index + placeholder.length
  const isAlone = (input[index - 1] ?? '\n') === '\n' && /^[.,;]?(?:\n|$)/.test(input.slice(end, end + 2))
  return isAlone || source.includes('\n')
}

/** A credit is plain text, so it keeps a formula's source. */
function restoreCredit(directive: PositionedDirective, formulas: SourceFormula[]): PositionedDirective {
  const { config } = directive
  if (!config.credit) return directive

  return { ...directive, config: { ...config, credit: restoreFormulaSource(config.credit, formulas) } }
}

/** Parses a false positive as Markdown. Tags become text, because HTML has already been sanitized. */
function parseAsInlineMarkdown(source: string): PhrasingContent[] {
  const [only] = parseMarkdown(source).children
  if (only?.type !== 'paragraph') return [createText(source)]

  return rewriteTree(only.children, { enter: node => (node.type === 'html' ? createText(node.value) : undefined) })
}

export function restoreFormulaSource(text: string, formulas: SourceFormula[]): string {
  return text.replace(RE_PLACEHOLDER, (placeholder, index) => formulas[Number(index)]?.source ?? placeholder)
}

/** Restores the original text in code, URLs and alt text, which can't contain formulas. */
function restoreSourceText(node: Nodes, formulas: SourceFormula[], macros: Macros): Nodes {
  const toSource = (value: string) => restoreFormulaSource(value, formulas)
  const toPlainText = (value: string | null | undefined) =>
    value?.replace(
      RE_PLACEHOLDER,
      (_, i) => renderFormula(formulas[Number(i)]!, macros)?.words ?? formulas[Number(i)]!.source,
    )
  if (node.type === 'image')
    return { ...node, url: toSource(node.url), alt: toPlainText(node.alt), title: toPlainText(node.title) }
  if (node.type === 'link') return { ...node, url: toSource(node.url) }
  return 'value' in node ? ({ ...node, value: toSource(node.value) } as Nodes) : node
}

const RE_PRINTED = /[\p{L}\p{N}\p{P}\p{S}]/u
const RE_PUNCTUATION = /^[.,;:!?。，、；：]+$/

/** Returns the punctuation that some nodes consist of, if they do. */
function readPunctuation(nodes: PhrasingContent[]): string | undefined {
  const text = nodes.every(node => node.type === 'text') ? nodes.map(({ value }) => value).join('') : ''
  return RE_PUNCTUATION.exec(text.trim())?.[0]
}

/** Splits a paragraph at its display formulas. */
export function splitAtDisplays(block: Paragraph): RootContent[] {
  const out: RootContent[] = []
  let inlineNodes: PhrasingContent[] = []
  let lineOffset = 0
  const close = () => {
    const formula = out.at(-1)
    const punctuation = readPunctuation(inlineNodes)
    if (punctuation && formula?.type === 'math') formula.punctuation = punctuation
    else if (inlineNodes.some(child => child.type !== 'text' || RE_PRINTED.test(child.value)))
      out.push({ ...block, children: inlineNodes, data: lineOffset > 0 ? { ...block.data, lineOffset } : block.data })

    lineOffset += countLineBreaks(inlineNodes)
    inlineNodes = []
  }
  for (const child of block.children) {
    if (child.type !== 'inlineMath' || !child.data.isDisplay) {
      inlineNodes.push(child)
      continue
    }
    close()
    lineOffset += countLineBreaks([child])

    // Inherit the paragraph's data, so that a formula stays in its footnote, answer or speaker note.
    const { anchors, ...inheritedData } = block.data ?? {}
    const data = { ...inheritedData, ...child.data }
    out.push({ ...child, type: 'math', data, position: child.position ?? block.position } as Math)
  }
  close()
  return out
}

function truncateTex(tex: string): string {
  const line = tex.replace(/\s+/g, ' ').trim()
  return line.length > 60 ? `${line.slice(0, 59)}…` : line
}
