import type { Code, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { withData } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { sliceCodeLines } from '../../text/code/line-marks.ts'
import { javascriptInfo } from '../dialects/documentation-sites.ts'
import { mkdocs } from '../dialects/mkdocs.ts'
import { isPrivateChunk } from '../privacy/private-code-chunks.ts'
import { parseChunkOptions, parseFenceOptions } from './parse-fence-options.ts'
import { readCodeMarks } from './read-code-marks.ts'

/** The info string of an executable R Markdown or Quarto chunk, and its option lines. */
const RE_CHUNK = /^\{\.?[a-z]\w*/i
const RE_OPTIONS = /^(?:[ \t]*(?:#|\/\/|--|%%)\|.*(?:\n|$))+/

/** MkDocs' `#!python range(9)`. Elsewhere, `#!perl -w` is a shebang. */
const RE_INLINE_LANGUAGE = /^#!\w+ (?=\S)/

/** Moves what tells a site generator how to display or run code into `data`. Hidden chunks are flagged as private. */
export function stripCodeAnnotations(blocks: RootContent[], { hidesChunks, dialects }: TreeContext): RootContent[] {
  const isMkdocs = dialects.syntaxes.includes(mkdocs)
  const isJavascriptInfo = dialects.syntaxes.includes(javascriptInfo)

  return rewriteTree(blocks, {
    enter(node) {
      if (node.type === 'inlineCode' && isMkdocs) return { ...node, value: node.value.replace(RE_INLINE_LANGUAGE, '') }
      return node.type === 'code'
        ? stripBlockAnnotations(readCodeMarks(putLanguageFirst(node), isJavascriptInfo), hidesChunks)
        : undefined
    },
  })
}

/** Pandoc's first class is the language, even after an ID: `{#sort .haskell}`. */
function putLanguageFirst(code: Code): Code {
  const [, language, rest] = (code.lang?.startsWith('{#') && /^(\.[\w+-]+)([ }].*)$/.exec(code.meta ?? '')) || []
  return language ? { ...code, lang: `{${language}`, meta: `${code.lang!.slice(1)}${rest}` } : code
}

function stripBlockAnnotations(code: Code, hidesChunks: boolean): Code {
  const header = RE_OPTIONS.exec(code.value)?.[0] ?? ''
  if (isPrivateChunk(code, header, hidesChunks))
    return withData(removeHeader(code, header), { skipped: true, private: true })

  const chunkHeader = RE_CHUNK.test(code.lang ?? '') ? header : ''
  const options = [
    ...parseFenceOptions(`${code.lang ?? ''} ${code.meta ?? ''}`),
    ...parseChunkOptions(chunkHeader),
    ...(code.data?.options ?? []),
  ]
  const stripped = removeHeader(code, chunkHeader)
  return options.length > 0 ? withData(stripped, { options }) : stripped
}

/** A chunk that has only options shows them. */
function removeHeader(code: Code, header: string): Code {
  if (header === '' || header === code.value) return code
  return sliceCodeLines(code, code.value.slice(header.length).split('\n'), header.split('\n').length - 1)
}
