import type { Nodes } from 'hast'
import type { FoundFormula } from './find.ts'
import { raw } from 'hast-util-raw'
import katex from 'katex'
import { grouped, lowered, raised } from '../prose/raised.ts'
import { extentOfFormula } from './extent.ts'
import 'katex/contrib/mhchem'

/** A formula that KaTeX can set. */
export interface SetFormula {
  /** On one line, as Slidev gives it to KaTeX. */
  tex: string
  /** The same in plain characters, for where there are only those: titles in a list, say. */
  words: string
  /** In em of the text around it. */
  width: number
  height: number
}

/** What formulas call by a name of the article's own: `\newcommand{\R}{\mathbb{R}}` by `\R`. */
export type Macros = Map<string, string>

const RE_DEFINITION
  = /\\(?:re)?newcommand\*?\s*\{?(\\?[a-z]+)\}?(?:\[\d\])?\s*|\\(?:g|x)?def\s*(\\[a-z]+)(?:#\d)*\s*|\\DeclareMathOperator\*?\s*\{?(\\[a-z]+)\}?\s*/gi
/** What others' packages know and KaTeX doesn't. */
const FOREIGN: [RegExp, string][] = [
  [/(?<!\\)%.*$/gm, ''],
  [/\\(?:label|vspace)\s*\{[^}]*\}|\\(?:nonumber|notag)\b/g, ''],
  [/\\(?:eq)?ref\s*\{([^}]*)\}/g, '(\\text{$1})'],
  [/\\(?:mathds|mathbbm|Bbb)\b/g, '\\mathbb'],
  [/\\begin\{eqnarray\*?\}/g, '\\begin{array}{rcl}'],
  [/\\end\{eqnarray\*?\}/g, '\\end{array}'],
  [/\\begin\{(?:displaymath|math)\}|\\end\{(?:displaymath|math)\}/g, ''],
  [/\\begin\{(?:multline|flalign)(\*?)\}/g, '\\begin{gather$1}'],
  [/\\end\{(?:multline|flalign)(\*?)\}/g, '\\end{gather$1}'],
  [/&lt;/g, '<'],
  [/&gt;/g, '>'],
  [/&amp;/g, '&'],
  [/\s+/g, ' '],
]
/** Numbered environments, as they stand in a sentence. */
const RE_NUMBERED = /\\(begin|end)\{(align|gather|alignat)\*?\}/g

/** Names that many articles use and their sites define somewhere else. */
const CUSTOMARY: Record<string, string> = {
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

const known = new Map<string, SetFormula | { unknown?: string }>()

/** Takes the definitions out of a formula, into `macros`. */
export function takeMacros(tex: string, macros: Macros): string {
  let out = ''
  let from = 0
  for (const match of tex.matchAll(RE_DEFINITION)) {
    const name = `\\${(match[1] ?? match[2] ?? match[3]!).replace('\\', '')}`
    const start = match.index + match[0].length
    const end = endOfGroup(tex, start)
    if (match.index < from || end === undefined)
      continue
    const count = Number(/\[(\d)\]|#(\d)$/.exec(match[0].trimEnd())?.slice(1).find(Boolean) ?? 0)
    macros.set(
      name,
      definitionOf(name, match[3] ? `{\\operatorname${tex.slice(start, end)}}` : tex.slice(start, end), count),
    )
    out += tex.slice(from, match.index)
    from = end
  }
  return out + tex.slice(from)
}

/** `\def` stands over what KaTeX itself has under that name. */
function definitionOf(name: string, meaning: string, parameters = 0): string {
  return `\\def${name}${Array.from({ length: parameters }, (_, i) => `#${i + 1}`).join('')}${meaning}`
}

function endOfGroup(tex: string, start: number): number | undefined {
  let depth = 0
  for (let at = start; at < tex.length; at++) {
    if (tex[at] === '\\')
      at++
    else if (tex[at] === '{')
      depth++
    else if (tex[at] === '}' && --depth === 0)
      return at + 1
  }
  return undefined
}

/** A formula as KaTeX sets it, with the macros that it needs; nothing where KaTeX can't. */
export function setFormula({ tex, isDisplay, source }: FoundFormula, macros: Macros): SetFormula | undefined {
  const plain = FOREIGN.reduce((text, [from, to]) => text.replace(from, to), tex).trim()
  // Between doubled backslashes the article is written for a Markdown that takes one of each pair away.
  const unescaped = plain.replace(/\\([\\`*_{}[\]()#+.!|&<>~-])/g, '$1')
  const variants = /^\\\\[([]/.test(source) ? [unescaped, plain] : [plain, unescaped]
  for (const variant of variants.flatMap(text => [
    text,
    text.replace(RE_NUMBERED, (_, side, name) => `\\${side}{${name}ed}`),
  ])) {
    const set = setWithNames(variant, isDisplay, macros)
    if (set)
      return set
  }
  return undefined
}

/** Sets TeX; a command that nobody defines stands as its name. */
function setWithNames(tex: string, isDisplay: boolean, macros: Macros): SetFormula | undefined {
  const all: Macros = new Map(macros)
  for (let i = 0; i < 12; i++) {
    const set = typeset(`${definitionsFor(tex, all)}${tex}`, isDisplay)
    if ('tex' in set)
      return set
    if (set.unknown === undefined || all.has(set.unknown))
      return undefined
    all.set(set.unknown, definitionOf(set.unknown, ...meaningOf(set.unknown)))
  }
  return undefined
}

function meaningOf(command: string): [meaning: string, parameters: number] {
  const customary = CUSTOMARY[command]
  const [, bold] = /^\\(?:bf|vec|mb|bm)([a-z])$/i.exec(command) ?? []
  return [
    customary ? `{${customary}}` : bold ? `{\\mathbf{${bold}}}` : `{\\operatorname{${command.slice(1)}}}`,
    customary?.includes('#1') ? 1 : 0,
  ]
}

function definitionsFor(tex: string, macros: Macros): string {
  const needed = new Set<string>()
  const need = (text: string) => {
    for (const [name] of text.matchAll(/\\[a-z]+/gi)) {
      const definition = macros.get(name)
      if (definition === undefined || needed.has(definition))
        continue
      need(definition.replace(name, ''))
      needed.add(definition)
    }
  }
  need(tex)
  return [...needed].join('')
}

/** Tries a formula on KaTeX, with the settings that Slidev has. */
function typeset(tex: string, displayMode: boolean): SetFormula | { unknown?: string } {
  const key = `${displayMode} ${tex}`
  if (!known.has(key)) {
    try {
      const markup = katex.renderToString(tex, { displayMode, strict: false, output: 'mathml' })
      known.set(key, {
        tex,
        words: wordsOf(raw({ type: 'root', children: [{ type: 'raw', value: markup }] } as unknown as Nodes))
          .replace(/\s+/g, ' ')
          .trim(),
        ...extentOfFormula(tex, displayMode),
      })
    }
    catch (error) {
      known.set(key, {
        unknown: /^Undefined control sequence: (\\[a-z]+)/i.exec((error as katex.ParseError).rawMessage ?? '')?.[1],
      })
    }
  }
  return known.get(key)!
}

/** What a formula says in plain characters: x², a/b. */
function wordsOf(node: Nodes): string {
  if (node.type === 'text')
    return node.value
  if (!('children' in node) || (node.type === 'element' && node.tagName === 'annotation'))
    return ''
  const [base = '', first = '', second = ''] = node.children.map(child => wordsOf(child as Nodes))
  switch (node.type === 'element' ? node.tagName : '') {
    case 'mfrac': return `${grouped(base)}/${grouped(first)}`
    case 'msqrt': return `√${grouped(node.children.map(child => wordsOf(child as Nodes)).join(''))}`
    case 'msup': return base + raised(first)
    case 'msub': return base + lowered(first)
    case 'msubsup': return base + lowered(first) + raised(second)
    default: return node.children.map(child => wordsOf(child as Nodes)).join('')
  }
}
