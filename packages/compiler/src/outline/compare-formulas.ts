/** Compares a slide's formulas with the article's, symbol by symbol. It does no algebra. */
import type { Nodes } from 'mdast'
import type { Math as DisplayMath, InlineMath } from '../model/mdast.ts'
import type { CitableBlock } from './cited-article.ts'
import { findNodes } from '../model/tree.ts'
import { listFormulaTokens, SEPARATOR } from '../text/math/list-formula-tokens.ts'
import { isChangedCopy } from './is-changed-copy.ts'

export type Formula = InlineMath | DisplayMath

/** An expression, or two sides and the relation between them. */
interface Statement {
  sides: string[][]
  relation?: string
}

export interface ArticleFormula {
  formula: Formula
  block: CitableBlock
}

/** A formula that the article lacks. Without an original it may well be right, as an example or a derivation. */
export interface UnknownFormula {
  original?: ArticleFormula
}

const RE_ATTACHED_PUNCTUATION = /(?<=[^_^\s])\\text\{(?:[.,;:!?)]+|-\p{L}{1,3})\}$/u
const RE_RELATION = /^[=<>≤≥≠≈≡∝∼]$/
/** A row that starts or ends with one of these is part of a longer statement. */
const RE_CONTINUATION = /^[-+=<>≤≥≠≈≡∝∼]$/
/** The order of their sides matters. */
const RE_ORDERED = /^[<≤]$/
const MIRRORED: Record<string, string> = { '>': '<', '≥': '≤' }
/** Shorter ones, such as `x_2`, name things and resemble each other by chance. */
const MIN_TOKENS = 4
/** Shorter equations resemble each other by chance if they share only a number, as in `… = 0`. */
const MIN_TOKENS_BESIDE_NUMBER = 8

export function listFormulas(node: Nodes): Formula[] {
  return [...findNodes(node, 'math'), ...findNodes(node, 'inlineMath')]
}

/** The layout attaches a sentence's punctuation to the formula before it, and a starter outline copies that. */
export function removePunctuation(tex: string): string {
  return tex.replace(RE_ATTACHED_PUNCTUATION, '')
}

function splitTokens(tokens: string[], isBoundary: (token: string, index: number) => boolean): string[][] {
  const parts: string[][] = [[]]
  let depth = 0

  tokens.forEach((token, index) => {
    depth += Number(token === '(') - Number(token === ')')
    if (depth <= 0 && isBoundary(token, index)) parts.push([])
    parts.at(-1)!.push(token)
  })
  return parts
}

/** Splits a formula into its rows, and each row into sides. A side after the first starts with its relation. */
function splitIntoChains({ data }: Formula): string[][][] {
  const tokens = listFormulaTokens(removePunctuation(data.tex))
  const isContinued = (index: number) => [-1, 1].some(step => RE_CONTINUATION.test(tokens[index + step] ?? ''))

  return splitTokens(tokens, (token, index) => token === SEPARATOR && !isContinued(index))
    .map(row => row.filter(token => token !== SEPARATOR))
    .map(row => splitTokens(row, token => RE_RELATION.test(token)))
}

/** Relates two sides of a chain. In `a = b < c`, the relation between `a` and `c` is `<`. */
function createStatement(chain: string[][], from: number, to: number): Statement {
  const relations = chain.slice(from + 1, to + 1).map(side => side[0]!)
  const relation = relations.find(other => other !== '=') ?? '='
  const sides = [chain[from]!.slice(from === 0 ? 0 : 1), chain[to]!.slice(1)]

  return relation in MIRRORED ? { sides: sides.toReversed(), relation: MIRRORED[relation] } : { sides, relation }
}

/** Reads a formula as one expression, so that no spacing can split it. */
function readWhole({ data }: Formula): Statement {
  return { sides: [listFormulaTokens(removePunctuation(data.tex)).filter(token => token !== SEPARATOR)] }
}

/** What a slide's formula says: each step of a chain. */
function listClaims(formula: Formula): Statement[] {
  return splitIntoChains(formula).flatMap(chain =>
    chain.length === 1 ? [{ sides: chain }] : chain.slice(1).map((_, from) => createStatement(chain, from, from + 1)),
  )
}

/** What an article's formula confirms: each side, and any two sides of a chain. */
function listFacts(formula: Formula): Statement[] {
  return splitIntoChains(formula).flatMap(chain =>
    chain.flatMap((side, to) => [
      { sides: [side.slice(to === 0 ? 0 : 1)] },
      ...chain.slice(0, to).map((_, from) => createStatement(chain, from, to)),
    ]),
  )
}

function listTokens({ sides, relation }: Statement): string[] {
  return [...sides.flat(), ...(relation ? [relation] : [])]
}

function joinSides({ sides, relation = '' }: Statement): string[] {
  const joined = sides.map(side => ` ${side.join(' ')} `)
  return RE_ORDERED.test(relation) ? joined : joined.toSorted()
}

/** An expression may be any part of the article's. A relation needs both its sides whole. */
function isConfirmedBy(claim: Statement, fact: Statement): boolean {
  if (claim.relation !== fact.relation) return false

  const known = joinSides(fact)
  return joinSides(claim).every((side, index) => (claim.relation ? known[index] === side : known[0]!.includes(side)))
}

/** Removes one token for each of the others. */
function subtractTokens(tokens: string[], others: string[]): string[] {
  return others.reduce((rest, other) => (rest.includes(other) ? rest.toSpliced(rest.indexOf(other), 1) : rest), tokens)
}

/** Whether a claim puts a number in place of a variable, has a value that the author declared, or leaves out terms. */
function isExample(claim: Statement, fact: Statement, exampleValues: readonly string[]): boolean {
  const added = subtractTokens(listTokens(claim), listTokens(fact))
  const removed = subtractTokens(listTokens(fact), listTokens(claim))

  const fillsVariable = removed.some(token => /\p{L}/u.test(token)) && added.some(token => /\d/.test(token))
  return fillsVariable || added.some(token => token === '…' || exampleValues.includes(token))
}

/** A miscopied relation has one side of the original, and a changed copy of the other. */
function isMiscopied(claim: Statement, fact: Statement): boolean {
  if (claim.sides.length !== fact.sides.length) return false
  if (!claim.relation) return isChangedCopy(claim.sides[0]!, fact.sides[0]!, 0)

  const isLong = listTokens(claim).length >= MIN_TOKENS_BESIDE_NUMBER
  return claim.sides.some((side, index) => {
    const text = side.join(' ')
    const match = fact.sides.findIndex(other => other.join(' ') === text)
    if (match < 0 || !(isLong || /\p{L}/u.test(text))) return false

    return isChangedCopy(claim.sides[1 - index]!, fact.sides[1 - match]!, side.length + 1)
  })
}

/** Returns a function that compares a formula with the whole article. Its result is undefined if the article has it. */
export function createFormulaMatcher(
  blocks: readonly CitableBlock[],
): (formula: Formula, exampleValues: readonly string[]) => UnknownFormula | undefined {
  let cache: (ArticleFormula & { fact: Statement })[] | undefined
  // Read on demand, because most outlines have no formula.
  const getFacts = () =>
    (cache ??= blocks.flatMap(block =>
      listFormulas(block.node).flatMap(formula =>
        [readWhole(formula), ...listFacts(formula)].map(fact => ({ formula, block, fact })),
      ),
    ))

  return (formula, exampleValues) => {
    const whole = readWhole(formula).sides.join()
    if (getFacts().some(({ fact }) => !fact.relation && fact.sides.join() === whole)) return undefined

    const unknown = listClaims(formula)
      .filter(claim => listTokens(claim).length >= MIN_TOKENS)
      .filter(claim => !getFacts().some(({ fact }) => isConfirmedBy(claim, fact)))
    if (unknown.length === 0) return undefined

    const original = getFacts().find(({ fact }) =>
      unknown.some(claim => isMiscopied(claim, fact) && !isExample(claim, fact, exampleValues)),
    )
    return { original }
  }
}
