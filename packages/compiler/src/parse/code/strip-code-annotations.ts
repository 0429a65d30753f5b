import type { Code, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { withData } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { isPrivateChunk } from '../privacy/private-code-chunks.ts'
import { parseChunkOptions, parseFenceOptions } from './parse-fence-options.ts'

/** The info string of an executable R Markdown or Quarto chunk, and its option lines. */
const RE_CHUNK = /^\{\.?[a-z]\w*/i
const RE_OPTIONS = /^(?:[ \t]*(?:#|\/\/|--|%%)\|.*(?:\n|$))+/
/** Highlight comments: Docusaurus puts them on their own line, VitePress and Shiki at the end of a line. */
const RE_HIGHLIGHT_LINE =
  /^[ \t]*(?:\/\/|[#;%]|--|\/\*|<!--|\{\/\*)[ \t]*highlight-(?:next-line|start|end)[ \t]*(?:(?:\*\/\}?|-->)[ \t]*)?(?:\n|$)/gm
// javascript.info highlights code between *!* and */!*.
const RE_HIGHLIGHT_DELIMITER = /\n[ \t]*\*\/!\*[ \t]*$|^[ \t]*\*!\*[ \t]*\n|\*\/?!\*/gm
const RE_HIGHLIGHT_SUFFIX = /[ \t]*(?:\/\/|[#;%]|--|\/\*|<!--)[ \t]*\[!code [^\]\n]*\][ \t]*(?:(?:\*\/|-->)[ \t]*)?$/gm

/** Strips annotations that tell a site generator how to display or run code. Hidden chunks are flagged as private. */
export function stripCodeAnnotations(blocks: RootContent[], { hidesChunks }: TreeContext): RootContent[] {
  return rewriteTree(blocks, {
    enter(node) {
      // MkDocs syntax for the language of inline code: `#!python range(9)`.
      if (node.type === 'inlineCode') return { ...node, value: node.value.replace(/^#!\w+ (?=\S)/, '') }
      return node.type === 'code' ? stripBlockAnnotations(node, hidesChunks) : undefined
    },
  })
}

function stripBlockAnnotations(code: Code, hidesChunks: boolean): Code {
  const value = code.value
    .replace(RE_HIGHLIGHT_LINE, '')
    .replace(RE_HIGHLIGHT_SUFFIX, '')
    .replace(code.value.includes('*!*') ? RE_HIGHLIGHT_DELIMITER : '', '')
  const header = RE_OPTIONS.exec(value)?.[0] ?? ''
  const isHidden = isPrivateChunk(code, header, hidesChunks)
  const isChunk = isHidden || RE_CHUNK.test(code.lang ?? '')
  const stripped = isChunk ? { ...code, value: value.slice(header.length) || value } : { ...code, value }
  if (isHidden) return withData(stripped, { skipped: true, private: true })

  const options = [
    ...parseFenceOptions(`${code.lang ?? ''} ${code.meta ?? ''}`),
    ...parseChunkOptions(isChunk ? header : ''),
  ]
  return options.length > 0 ? withData(stripped, { options }) : stripped
}
