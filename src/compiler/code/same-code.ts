import type { Code, RootContent } from 'mdast'
import { isLabel } from '../blocks.ts'
import { plainText } from '../tree.ts'
import { nameOfLanguage } from './language.ts'

/**
 * Languages in which one can say the same.
 * A style sheet has the names of its page, and an example those of its type, but neither says it again.
 */
const KINDS = [
  'C|C++|C#|Chapel|Clojure|Crystal|D|Dart|Elixir|Elm|Erlang|F#|Go|Groovy|Haskell|Java|JavaScript|JSX|Julia|Kotlin|Lua|MATLAB|Nim|Objective-C|OCaml|Pascal|Perl|PHP|PowerShell|Python|R|Ruby|Rust|Scala|Scheme|Swift|TSX|TypeScript|V|Zig',
  'INI|JSON|JSON5|JSON with Comments|TOML|XML|YAML',
].map(names => new Set(names.split('|')))

/**
 * Fewest words of a piece of code that tell what it does, and how many of them another one must share to do the same.
 */
const LEAST_WORDS = 8
const SHARE = 0.6
/** Lines of two pieces that may both stand on slides. */
const BOTH = 10

/**
 * The same thing in a second language is for the notes where it would take another slide:
 * whoever speaks shows it in one.
 */
export function inOneLanguage(blocks: RootContent[]): RootContent[] {
  let shown: Code | undefined
  const said = new Set<RootContent>()
  blocks.forEach((block, at) => {
    // The name of a language may stand between the two.
    if (isName(block))
      return
    const isSame = shown && block.type === 'code' && isTranslation(shown, block)
    if (isSame)
      [block, ...(isName(blocks[at - 1]) ? [blocks[at - 1]!] : [])].forEach(one => said.add(one))
    else
      shown = block.type === 'code' ? block : undefined
  })
  return blocks.map(block =>
    said.has(block) ? ({ ...block, data: { ...block.data, skipped: true } } as RootContent) : block)
}

function isName(block: RootContent | undefined): boolean {
  return block !== undefined && isLabel(block) && nameOfLanguage(plainText(block)) !== undefined
}

function isTranslation(a: Code, b: Code): boolean {
  const [first, second] = [a, b].map(({ lang }) => nameOfLanguage(lang ?? '') ?? '') as [string, string]
  if (
    first === second
    || !KINDS.some(kind => kind.has(first) && kind.has(second))
    || [a, b].reduce((sum, { value }) => sum + value.split('\n').length, 0) <= BOTH
  ) {
    return false
  }
  const [fewer, more] = [wordsOf(a), wordsOf(b)].toSorted((one, other) => one.size - other.size) as [
    Set<string>,
    Set<string>,
  ]
  return fewer.size >= LEAST_WORDS && [...fewer].filter(word => more.has(word)).length >= SHARE * fewer.size
}

/** Names and words in a piece of code that are longer than most keywords. */
function wordsOf({ value }: Code): Set<string> {
  return new Set(value.toLowerCase().match(/\p{L}[\p{L}\p{N}]{4,}/gu) ?? [])
}
