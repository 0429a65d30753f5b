import { createLineLookup } from '../../text/line-lookup.ts'

export interface NamedFile {
  /** The path as written. */
  address: string
  /** 1-based. */
  line: number
}

const EXTENSION = String.raw`\.(?:md|markdown|mdx|mkd|qmd|rmd|txt|docx|ipynb|rst|tex|rtf|odt)`
const RE_DOCUMENT = new RegExp(`.${EXTENSION}$`, 'i')
/** The rest of an include, up to the end of its path. */
const PATH = String.raw`.{0,300}?${EXTENSION}\b`
const LINK_TAGS = '(?:rel|abs)?(?:ref|link)|post_url|url(?:_for)?'

/** Every syntax that the dialects resolve, and those that only another tool does. */
const RE_INCLUDE = new RegExp(
  [
    // Any template tag or directive with a file argument, unless it is a link.
    String.raw`\{(?:\{(?:[<%](?:/\*)?|\s?#)?|%)-?\s{0,9}(?!(?:${LINK_TAGS})\b)[a-z][^{}]{0,4000}`,
    String.raw`::[\w-]{1,40}(?:\[[^\]\n]{0,300}\])?\{[^{}\n]{0,300}`,
    String.raw`(?:\{[!*]|<<<|-8<-|@\[code|\[!code-|:::code\b)${PATH}`,
    String.raw`(?:[@!]include|[^\s(]#include|#\+include|@import|!!!\s?include|\{(?:literal)?include\}|include::)${PATH}`,
    String.raw`\[(?:import|include)(?:[:,][^\]\n]{0,300})?\]\(${PATH}`,
    // Commenting an include out may leave only its keyword.
    String.raw`(?:<!--|%%|\{#|/\*|!--)\s{0,9}#?include\w{0,20}:?\s{1,9}\S{0,300}?${EXTENSION}\b`,
    // MDX, knitr, Slidev, Docsify, and embeds in the syntax of images.
    String.raw`(?:\bimport \w{1,99} from|\bchild\s?[=:]|^src:)${PATH}`,
    String.raw`\]\([^)\n]{1,300} ["']:include|!\[[^[\]\n]{0,300}\]\([^)\n]{1,300}`,
    // An empty fence or chunk that names a file.
    String.raw`(?:(?:\x60{3}|~~~).{0,300}?\b(?:file|include)\s?=|#\|\s?file:).{1,300}(?=\n[\s>]{0,99}(?:\x60{3}|~~~|#\|))`,
    // Custom slides, and the files of a scene's ConfigMap.
    String.raw`(?:slide:.{0,99}?\bfile |--from-(?:env-)?file)${PATH}`,
  ].join('|'),
  'gim',
)
/** Obsidian and LaTeX, where the extension is optional. */
const RE_BARE_NAME = /!\[\[([^[\]\n|#]{1,300})|\\(?:input|include|subfile)\{([^{}\n]{1,300})\}/g
const MAX_WORDS_IN_NAME = 8

/** A name may have spaces, and nothing marks its start, so this returns every reading. */
function listPaths(include: string): string[] {
  return include.split(/["'<>{}()[\]:#|=,!*\n]|%(?![\da-f]{2})/i).flatMap(part => {
    const words = part.split(/\s/)
    return words.flatMap((word, last) =>
      RE_DOCUMENT.test(word)
        ? words.slice(0, Math.min(last + 1, MAX_WORDS_IN_NAME)).map((_, n) => words.slice(last - n, last + 1).join(' '))
        : [],
    )
  })
}

/**
 * Lists the documents that a text's includes name, whether or not those take effect: also in comments, notes and code.
 * It errs on the side of listing too many.
 */
export function listNamedFiles(text: string): NamedFile[] {
  const lineAt = createLineLookup(text)
  const locate = (address: string, offset: number) => ({ address, line: lineAt(offset) + 1 })
  return [
    ...[...text.matchAll(RE_INCLUDE)].flatMap(match => listPaths(match[0]).map(path => locate(path, match.index))),
    ...[...text.matchAll(RE_BARE_NAME)].map(({ 1: note, 2: input, index }) => {
      const name = (note ?? input ?? '').replace(/\\$/, '').trim()
      return locate(RE_DOCUMENT.test(name) ? name : `${name}.${note ? 'md' : 'tex'}`, index)
    }),
  ]
}
