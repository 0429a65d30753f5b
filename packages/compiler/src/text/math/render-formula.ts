import type { Nodes } from 'hast'
import type { Macros, SourceFormula } from '../../model/article.ts'
import type { RenderedFormula } from '../../model/mdast.ts'
import { raw } from 'hast-util-raw'
import katex from 'katex'
import { parenthesize, toSubscript, toSuperscript } from '../../model/superscripts-and-subscripts.ts'
import { splitCells, splitRows } from './environments.ts'
import { measureFormula } from './measure-formula.ts'
import { STANDARD_COMMANDS } from './standard-commands.ts'
import { toKatexSyntax } from './to-katex-syntax.ts'
import 'katex/contrib/mhchem'

/** An undefined macro, and whether its meaning comes from a convention. Otherwise its name is shown. */
export interface GuessedMacro {
  name: string
  isConventional: boolean
}

type GuessedFormula = RenderedFormula & { guesses: GuessedMacro[] }

const RE_DEFINITION =
  /\\(?:re)?newcommand\*?\s*\{?(\\?[a-z]+)\}?(?:\[\d\])?\s*|\\(?:g|x)?def\s*(\\[a-z]+)(?:#\d)*\s*|\\DeclareMathOperator\*?\s*\{?(\\[a-z]+)\}?\s*/i
/** `\let\new\old`, also with an equals sign. */
const RE_ALIAS = /(?:\\global\s*)?\\let\s*(?<alias>\\[a-z]+)\s*(?:=\s*)?(?<target>\\[a-z]+)/
const RE_DEFINITION_OR_ALIAS = new RegExp(`${RE_DEFINITION.source}|${RE_ALIAS.source}`, 'gi')
/** Numbered environments, which must be replaced in inline math. */
const RE_NUMBERED = /\\(begin|end)\{(align|gather|alignat)\*?\}/g

/** Macros that many articles use but define elsewhere on their site. */
const COMMON_MACROS: Record<string, string> = {
  '\\E': '\\mathbb{E}',
  '\\Ind': '\\mathbb{1}',
  '\\Var': '\\operatorname{Var}',
  '\\Cov': '\\operatorname{Cov}',
  '\\e': '\\epsilon',
  '\\eps': '\\varepsilon',
  '\\half': '\\tfrac{1}{2}',
  '\\norm': '\\lVert#1\\rVert',
  '\\abs': '\\lvert#1\\rvert',
  '\\set': '\\{#1\\}',
}

/** Operators that KaTeX lacks, and whose name is all there is to show. */
const OPERATORS = new Set(
  `adj arccosh arccot arccsc arcsec arcsinh arctanh aut card corr cov csch curl diag diam dom end erf erfc grad id im lcm logit ord poly polylog
  prox rank relu rot sech sgn sigmoid sign sinc softmax span std supp tr trace var vol`.split(/\s+/),
)

const cache = new Map<string, RenderedFormula | { unknown?: string }>()

/** Moves the macro definitions in a formula to `macros`. */
export function extractMacros(tex: string, macros: Macros): string {
  let out = ''
  let from = 0
  for (const match of tex.matchAll(RE_DEFINITION_OR_ALIAS)) {
    const { alias, target = '' } = match.groups!
    if (alias) {
      if (match.index < from) continue
      macros.set(alias, formatAlias(alias, target, macros))
      out += tex.slice(from, match.index)
      from = match.index + match[0].length
      continue
    }

    const name = `\\${(match[1] ?? match[2] ?? match[3]!).replace('\\', '')}`
    const start = match.index + match[0].length
    const end = findGroupEnd(tex, start)
    if (match.index < from || end === undefined) continue
    const count = Number(/\[(\d)\]|#(\d)$/.exec(match[0].trimEnd())?.slice(1).find(Boolean) ?? 0)
    macros.set(
      name,
      formatDefinition(name, match[3] ? `{\\operatorname${tex.slice(start, end)}}` : tex.slice(start, end), count),
    )
    out += tex.slice(from, match.index)
    from = end
  }
  return out + tex.slice(from)
}

/** Uses `\def`, which overrides KaTeX's built-in commands. */
function formatDefinition(name: string, expansion: string, parameters = 0): string {
  return `\\def${name}${Array.from({ length: parameters }, (_, i) => `#${i + 1}`).join('')}${expansion}`
}

/** An alias keeps the meaning that its target has now, because it often precedes a new definition of that. */
function formatAlias(alias: string, target: string, macros: Macros): string {
  return macros.get(target)?.replace(/^(\\(?:def|let))\\[a-z]+/i, `$1${alias}`) ?? `\\let${alias}${target} `
}

function findGroupEnd(tex: string, start: number): number | undefined {
  let depth = 0
  for (let at = start; at < tex.length; at++) {
    if (tex[at] === '\\') at++
    else if (tex[at] === '{') depth++
    else if (tex[at] === '}' && --depth === 0) return at + 1
  }
  return undefined
}

/** Renders a formula with the macros it needs. Returns undefined if KaTeX rejects it. */
export function renderFormula({ tex, isDisplay, source }: SourceFormula, macros: Macros): GuessedFormula | undefined {
  const plain = toKatexSyntax(tex)
  // Doubled backslashes in the delimiters mean that the content is Markdown-escaped too.
  const unescaped = plain.replace(/\\([\\`*_{}[\]()#+.!|&<>~-])/g, '$1')
  const variants = /^\\\\[([]/.test(source) ? [unescaped, plain] : [plain, unescaped]
  for (const variant of variants.flatMap(text => [text, toInlineTex(text)])) {
    const rendered = renderWithFallbackMacros(variant, isDisplay, macros)
    if (rendered) return rendered
  }
  return undefined
}

/** Renders the TeX of a rendered formula after a change. It already has its definitions. */
export function renderDisplayTex(tex: string): RenderedFormula | undefined {
  const rendered = typeset(tex, true)
  return 'tex' in rendered ? rendered : undefined
}

export function hasNumberedRows(tex: string): boolean {
  return tex.search(RE_NUMBERED) >= 0
}

const RE_TAG = /\\tag(\*?)\s*\{((?:[^{}]|\{[^{}]*\})*)\}/g

/** In a list or a quotation, a display formula is set inline, where KaTeX rejects tags and numbered environments. */
export function toInlineTex(tex: string): string {
  return tex
    .replace(RE_TAG, (_, star, label) => `\\qquad\\text{${star ? label : `(${label})`}}`)
    .replace(RE_NUMBERED, (_, side, name) => `\\${side}{${name === 'alignat' ? 'alignedat' : `${name}ed`}}`)
    .replace(/\\(begin|end)\{split\}/g, '\\$1{aligned}')
    .replace(/\\(?:begin|end)\{equation\*?\}/g, '{}')
}

/**
 * Puts the lines of a display formula in an environment, if `\\` separates them outside any. Otherwise they would be
 * measured as one line, and MathML would show them as one.
 */
export function stackLines(formula: SourceFormula): SourceFormula | undefined {
  // With doubled backslashes in the delimiters, `\\` starts a command.
  if (!formula.isDisplay || formula.source.startsWith('\\\\')) return undefined

  if (splitRows(formula.tex).length === 1) return undefined

  const name = splitCells(formula.tex.replace(/&[lg]t;/g, '')).length > 1 ? 'aligned' : 'gathered'
  return { ...formula, tex: `\\begin{${name}}${formula.tex}\n\\end{${name}}` }
}

/** Renders TeX, showing undefined commands by name. */
function renderWithFallbackMacros(tex: string, isDisplay: boolean, macros: Macros): GuessedFormula | undefined {
  const all: Macros = new Map([...STANDARD_COMMANDS, ...macros])
  const guesses: GuessedMacro[] = []
  for (let i = 0; i < 12; i++) {
    const rendered = typeset(`${collectDefinitions(tex, all)}${tex}`, isDisplay)
    if ('tex' in rendered) return { ...rendered, guesses }

    const name = rendered.unknown
    if (name === undefined || all.has(name)) return undefined

    const convention = findConvention(name)
    const meaning = convention ?? `\\operatorname{${name.slice(1)}}`
    all.set(name, formatDefinition(name, `{${meaning}}`, meaning.includes('#1') ? 1 : 0))
    if (!OPERATORS.has(name.slice(1).toLowerCase())) guesses.push({ name, isConventional: convention !== undefined })
  }
  return undefined
}

function findConvention(command: string): string | undefined {
  const [, bold] = /^\\(?:bf|vec|mb|bm)([a-z])$/i.exec(command) ?? []
  return COMMON_MACROS[command] ?? (bold && `\\mathbf{${bold}}`)
}

function collectDefinitions(tex: string, macros: Macros): string {
  const needed = new Set<string>()
  const visited = new Set<string>()
  const addDefinitions = (text: string) => {
    for (const [name] of text.matchAll(/\\[a-z]+/gi)) {
      const definition = macros.get(name)
      if (definition === undefined || visited.has(name)) continue
      visited.add(name)
      addDefinitions(definition.replace(name, ''))
      needed.add(definition)
    }
  }
  addDefinitions(tex)

  // An alias of a built-in command must come before any new definition of that.
  const isAlias = (definition: string) => definition.startsWith('\\let')
  return [...needed].sort((a, b) => Number(isAlias(b)) - Number(isAlias(a))).join('')
}

/** Runs KaTeX with Slidev's settings, and throws its errors. */
export function renderMathml(tex: string, displayMode: boolean): Nodes {
  const markup = katex.renderToString(tex, { displayMode, strict: false, output: 'mathml' })
  return raw({ type: 'root', children: [{ type: 'raw', value: markup }] } as unknown as Nodes)
}

function typeset(tex: string, displayMode: boolean): RenderedFormula | { unknown?: string } {
  const key = `${displayMode} ${tex}`
  if (!cache.has(key)) {
    try {
      const words = convertMathmlToText(renderMathml(tex, displayMode)).replace(/\s+/g, ' ').trim()
      cache.set(key, { tex, words, ...measureFormula(tex, displayMode) })
    } catch (error) {
      cache.set(key, {
        unknown: /^Undefined control sequence: (\\[a-z]+)/i.exec((error as katex.ParseError).rawMessage ?? '')?.[1],
      })
    }
  }
  return cache.get(key)!
}

/** Converts MathML to plain text: x², a/b. */
function convertMathmlToText(node: Nodes): string {
  if (node.type === 'text') return node.value
  if (!('children' in node) || (node.type === 'element' && node.tagName === 'annotation')) return ''

  const parts = node.children.map(child => convertMathmlToText(child as Nodes))
  const [base = '', first = '', second = ''] = parts
  switch (node.type === 'element' ? node.tagName : '') {
    // It only takes up space. mhchem attaches each subscript to an invisible X.
    case 'mphantom':
      return ''
    case 'mfrac':
      return `${parenthesize(base)}/${parenthesize(first)}`
    case 'msqrt':
      return `√${parenthesize(parts.join(''))}`
    case 'msup':
      return base + toSuperscript(first)
    case 'msub':
      return base + toSubscript(first)
    case 'msubsup':
      return base + toSubscript(first) + toSuperscript(second)
    default:
      return parts.join('')
  }
}
