import type { Code, Nodes } from 'mdast'

/** A chunk of R Markdown and Quarto, which is run, with what it is given. */
const RE_CHUNK = /^\{\.?[a-z]\w*/i
/** What the author keeps from the readers: the code that sets up the others. */
const RE_HIDDEN = /\b(?:include|echo)\s*[=:]\s*(?:FALSE|F|false)\b/
const RE_OPTIONS = /^(?:[ \t]*(?:#|\/\/|--|%%)\|.*(?:\n|$))+/
/**
 * Comments by which sites mark lines:
 * those of Docusaurus stand for themselves, those of VitePress and Shiki at a line's end.
 */
const RE_MARK_LINE
  = /^[ \t]*(?:\/\/|[#;%]|--|\/\*|<!--|\{\/\*)[ \t]*highlight-(?:next-line|start|end)[ \t]*(?:(?:\*\/\}?|-->)[ \t]*)?(?:\n|$)/gm
// Signs between which javascript.info lights code up: *!* and */!*.
const RE_LIT = /\n[ \t]*\*\/!\*[ \t]*$|^[ \t]*\*!\*[ \t]*\n|\*\/?!\*/gm
const RE_MARK = /[ \t]*(?:\/\/|[#;%]|--|\/\*|<!--)[ \t]*\[!code [^\]\n]*\][ \t]*(?:(?:\*\/|-->)[ \t]*)?$/gm

/**
 * Code without what tells a site's own program how to show or to run it.
 * What its author hides from readers is for the notes.
 */
export function withoutDirectives<T extends Nodes>(node: T): T {
  if ('children' in node)
    return { ...node, children: (node.children as Nodes[]).map(withoutDirectives) }
  // MkDocs names the language of code in a sentence: `#!python range(9)`.
  if (node.type === 'inlineCode')
    return { ...node, value: node.value.replace(/^#!\w+ (?=\S)/, '') }
  return node.type === 'code' ? shown(node) as T : node
}

function shown(code: Code): Code {
  const value = code.value
    .replace(RE_MARK_LINE, '')
    .replace(RE_MARK, '')
    .replace(code.value.includes('*!*') ? RE_LIT : '', '')
  if (!RE_CHUNK.test(code.lang ?? ''))
    return value === code.value ? code : { ...code, value }
  const options = RE_OPTIONS.exec(value)?.[0] ?? ''
  const isHidden = RE_HIDDEN.test(`${code.lang} ${code.meta ?? ''} ${options}`)
  return {
    ...code,
    value: value.slice(options.length) || value,
    ...(isHidden && { data: { ...code.data, skipped: true } }),
  }
}
