/** pandoc may read no file, so `\input` and `\include` are replaced before it runs, with the lookup of Markdown's includes. */
import { extname } from 'node:path'
import { findSecretLines, MAX_ARTICLE_BYTES } from '#compiler/inputs'
import { maskInertText } from '#formats/files'
import { createTextLookup } from './include-lookup.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

interface ExpandedLatex {
  source: string
  /** Why a command stays as it is, by the name in it. */
  refusals: Map<string, string>
}

/** As in Markdown. It also stops circular includes. */
const MAX_DEPTH = 3
const MAX_TOTAL_LENGTH = 10 * MAX_ARTICLE_BYTES
/** With the end of its line, since the file brings its own, and two would start a paragraph. */
const RE_INCLUDE = /\\(input|include|subfile)(?:\s*\{([^{}]*)\}|(?<=input)[ \t]+([\w./-]+))[ \t]*(?:\r?\n)?/g
const RE_CHAPTER_LIST = /\\(includeonly|excludeonly)\s*\{([^{}]*)\}/g
const RE_BODY = /\\begin\{document\}([\s\S]*?)(?:\\end\{document\}|$)/d
const RE_END_INPUT = /^[ \t]*\\endinput\b|\\endinput[ \t]*$/m

function normalizeName(name: string): string {
  return name.trim().replaceAll(/^\.\/|\.tex$/g, '')
}

/** Returns what LaTeX reads of an included file, which may also be a document of its own. */
function selectContent(text: string): string {
  const code = maskInertText(text)
  const [start = 0, end = text.length] = code.includes('\\end{document}')
    ? (RE_BODY.exec(code)?.indices?.[1] ?? [])
    : []
  return text.slice(start, Math.min(end, RE_END_INPUT.exec(code)?.index ?? end))
}

/**
 * @param text the article's source
 * @param article its path. Every name is relative to it, as in LaTeX
 * @param site records the requested paths, for watching
 */
export function expandLatexIncludes(text: string, article: string, site = createSiteResolver(article)): ExpandedLatex {
  const findText = createTextLookup(article, site)
  const refusals = new Map<string, string>()
  const chapterLists = new Map<string, string[]>()
  let totalLength = 0

  function isExcluded(name: string): boolean {
    const isListed = (command: string) => chapterLists.get(command)?.includes(normalizeName(name))
    return isListed('includeonly') === false || isListed('excludeonly') === true
  }

  function readFile(name: string, depth: number): string | undefined {
    const refuse = (cause: string) => void refusals.set(name, cause)
    if (depth >= MAX_DEPTH) return refuse(`Includes can be nested ${MAX_DEPTH} deep`)
    if (totalLength > MAX_TOTAL_LENGTH) return refuse('The included files are too large. Split the document')

    let path = extname(name) && site.findInProject(name) ? name : `${name.replace(/\.tex$/, '')}.tex`
    const content = findText(path, { onFound: found => (path = found), onRefusal: refuse })
    if (content === undefined) return undefined
    if (findSecretLines(path, content)) return refuse('It may hold secrets. Use a copy with made-up values')

    totalLength += content.length
    // The line break ends a comment on the file's last line.
    return `${expand(selectContent(content), depth + 1).replace(/\r?\n$/, '')}\n`
  }

  function expand(source: string, depth: number): string {
    const code = maskInertText(source)
    for (const [, command = '', names = ''] of code.matchAll(RE_CHAPTER_LIST))
      chapterLists.set(command, names.split(',').map(normalizeName))

    return source.replaceAll(RE_INCLUDE, (written, command: string, braced?: string, bare?: string, offset = 0) => {
      const name = (braced ?? bare ?? '').trim()
      if (code[offset] !== '\\') return written
      if (command !== 'include') return readFile(name, depth) ?? written
      return isExcluded(name) ? '' : `\n\n${readFile(name, depth) ?? written}\n\n`
    })
  }

  return { source: expand(text, 0), refusals }
}
