import type { Code, RootContent } from 'mdast'
import { isLabel } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { skipBlock } from './skip-boilerplate.ts'

/**
 * Groups of languages that can express the same thing. A style sheet shares names with its HTML, but doesn't duplicate
 * it.
 */
const LANGUAGE_GROUPS = [
  'C|C++|C#|Chapel|Clojure|Crystal|D|Dart|Elixir|Elm|Erlang|F#|Go|Groovy|Haskell|Java|JavaScript|JSX|Julia|Kotlin|Lua|MATLAB|Nim|Objective-C|OCaml|Pascal|Perl|PHP|PowerShell|Python|R|Ruby|Rust|Scala|Scheme|Swift|TSX|TypeScript|V|Zig',
  'INI|JSON|JSON5|JSON with Comments|TOML|XML|YAML',
].map(names => new Set(names.split('|')))

/** Two blocks are duplicates if the smaller has this many distinct words, and this share of them is in the other. */
const MIN_WORDS = 8
const MIN_SHARED_RATIO = 0.6
/** Two blocks with at most this many lines in total are both shown. */
const MAX_COMBINED_LINES = 10

/** Moves the same code in a second language to the notes, if it would need another slide. */
export function skipDuplicateCode(blocks: RootContent[]): RootContent[] {
  let shown: Code | undefined
  const duplicates = new Set<RootContent>()
  blocks.forEach((block, at) => {
    // A language label may appear between the two blocks.
    if (isLanguageLabel(block)) return
    const isSame = shown && block.type === 'code' && isTranslation(shown, block)
    if (isSame)
      [block, ...(isLanguageLabel(blocks[at - 1]) ? [blocks[at - 1]!] : [])].forEach(one => duplicates.add(one))
    else shown = block.type === 'code' ? block : undefined
  })
  return blocks.map(block => (duplicates.has(block) ? skipBlock(block) : block))
}

function isLanguageLabel(block: RootContent | undefined): boolean {
  return block !== undefined && isLabel(block) && getLanguageDisplayName(toPlainText(block)) !== undefined
}

function isTranslation(a: Code, b: Code): boolean {
  const [first, second] = [a, b].map(({ lang }) => getLanguageDisplayName(lang ?? '') ?? '') as [string, string]
  if (
    first === second ||
    !LANGUAGE_GROUPS.some(kind => kind.has(first) && kind.has(second)) ||
    [a, b].reduce((sum, { value }) => sum + value.split('\n').length, 0) <= MAX_COMBINED_LINES
  ) {
    return false
  }
  const [fewer, more] = [collectWords(a), collectWords(b)].toSorted((one, other) => one.size - other.size) as [
    Set<string>,
    Set<string>,
  ]
  return fewer.size >= MIN_WORDS && [...fewer].filter(word => more.has(word)).length >= MIN_SHARED_RATIO * fewer.size
}

/** Collects identifiers and words that are longer than most keywords. */
function collectWords({ value }: Code): Set<string> {
  return new Set(value.toLowerCase().match(/\p{L}[\p{L}\p{N}]{4,}/gu) ?? [])
}
