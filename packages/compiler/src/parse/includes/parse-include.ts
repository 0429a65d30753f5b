import type { NodeOption } from '../../model/mdast.ts'
import type { TagArguments } from '../dialects/shared/tag-arguments.ts'
import { resolveCodeLanguage } from '../../text/code/resolve-language.ts'
import { parseOptions } from '../code/parse-fence-options.ts'
import { parseTagArguments } from '../dialects/shared/tag-arguments.ts'

/** A file, or a part of one, that an article asks for. */
export interface FileRequest {
  /** The path as written in the article. */
  address: string
  /** What follows the path's `#`: lines, a region or a heading. */
  fragment?: string
  /** A region name, or a line range as `first:last`. */
  part?: string
  /** All else that the author wrote. A parser must drop nothing, because any of it may select lines. */
  options: NodeOption[]
  /** An empty fence, or `<<<`. The options of both also say how the code is shown. */
  syntax?: 'fence' | 'snippet'
  /** 0-based. */
  line: number
}

export interface Include extends FileRequest {
  /** The code language, if specified. */
  lang?: string
  /** Slidev's `startLine`, which only numbers the lines. */
  numbering?: NodeOption[]
  /** The original syntax, for warnings. */
  tag: string
}

const ADDRESS = String.raw`(?<address>[^\s"'<>{}()[\]:#?]+\.\w+)`
const FRAGMENT = String.raw`(?:#(?<fragment>[^\s"'{}()[\]!*?]+))?`
const PATH = ADDRESS + FRAGMENT
/** Whole-line include syntaxes. Each captures all that it allows, apart from a link's label. */
const INCLUDE_SYNTAXES = [
  // mdBook
  `\\{\\{#(?:include|rustdoc_include|playground|playpen)\\s+${PATH}(?::(?<part>[\\w:-]*))?(?<options>[^}]*)\\}\\}`,
  // VitePress and Slidev
  `<<<\\s*["']?${ADDRESS}["']?${FRAGMENT}["']?(?<options>(?:\\s*\\{[^}]*\\})*(?:\\s*(?<lang>[a-zA-Z][\\w+#-]*)(?![\\w+#=-]))?.*)`,
  `<!--\\s*@include:\\s*${ADDRESS}(?:#(?<fragment>[\\w-]+))?(?:\\{(?<part>[\\d,]+)\\})?\\s*-->`,
  // VuePress
  `@\\[code(?:\\{(?<part>[\\d:-]+)\\})?(?:\\s+(?<lang>[\\w-]+))?\\]\\(${ADDRESS}\\)`,
  // Python-Markdown snippets and includes (MkDocs)
  `;?-+8<-+\\s*["']${ADDRESS}(?::(?<part>[\\w:-]+))?["']`,
  `\\{!\\s*${PATH}(?<options>[^}]*)!\\}`,
  `\\{\\*\\s*${PATH}(?<options>[^}]*)\\*\\}`,
  // Microsoft Learn
  `\\[!INCLUDE\\s*\\[[^\\]]*\\]\\(${PATH}(?<options>[^)"]*)(?:"[^")]*")?\\)\\]`,
  `\\[!code-(?<lang>[\\w+#-]+)\\s*\\[[^\\]]*\\]\\(${PATH}(?:\\?name=(?<part>[\\w-]+))?(?<options>[^)"]*)(?:"[^")]*")?\\)\\]`,
  `:::code\\s+language="(?<lang>[\\w+#-]+)"\\s+source="${ADDRESS}"(?:\\s+id="(?<part>[\\w-]+)")?(?<options>[^:]*):::`,
  // HonKit and GitBook
  `\\[(?:import|include)(?::["']?(?<part>[\\w-]+)["']?)?(?:\\s*[:,](?<options>[^\\]]*))?\\]\\(${ADDRESS}\\)`,
  // markdown-it-include, Markdown Preview Enhanced, gulp
  `(?:!!!\\s*include\\s*\\(\\s*|@import\\s+["']|@@include\\(\\s*["']|!include\\s+)${PATH}["']?(?<options>.*)`,
].map(form => new RegExp(`^${form}$`))

/** Each tool's options, as the arguments of a template tag. */
const OPTION_SPELLINGS: [pattern: RegExp, replacement: string][] = [
  // FastAPI's `ln[1:4]`, and a list as a value.
  [/\b=?\["?([^[\]"]*)"?\]/g, '="$1"'],
  // A query.
  [/[?&](\w+)=([^&\s#]*)/g, ' $1="$2"'],
  // JSON.
  [/"(\w+)":/g, '$1='],
  // HonKit's language.
  [/\blang-/, 'lang='],
  [/[{}!;]/g, ' '],
]

/** Lists the arguments of a tag, other than its file. */
export function listTagOptions({ named, positional }: TagArguments, address: string): NodeOption[] {
  const isFile = (value: string) => value.trim() === address || value === address.split('/').at(-1)

  return [
    ...[...named].flatMap(([name, value]) => (isFile(value) ? [] : { name, value })),
    ...positional.flatMap(value => (isFile(value) ? [] : { name: value || 'an argument', value: '' })),
  ]
}

/** VitePress has the language among the options: `{1,2 c#:line-numbers}`. */
function parseSnippetOptions(text: string): Pick<Include, 'options' | 'numbering' | 'syntax'> {
  const all = parseOptions(
    text.replace(/\{([\d,-]+) (?=[a-z])/i, '{$1} ').replace(/:(?=(?:no-)?line-numbers)|<!--[^<>]*-->/g, ' '),
  )
  const numbering = all.some(({ name }) => name === 'endLine') ? [] : all.filter(({ name }) => name === 'startLine')

  return { options: all.filter(option => !numbering.includes(option)), numbering, syntax: 'snippet' }
}

/** Parses a line as an include in any supported syntax. */
export function parseInclude(source: string, line: number): Include | undefined {
  const tag = source.trim()
  const groups = INCLUDE_SYNTAXES.map(form => form.exec(tag)?.groups).find(Boolean)
  if (!groups) return undefined

  const { address = '', fragment, part, lang, options = '' } = groups
  const include = { address, fragment, part: part?.replace(/^(\d+|(?=,))[-,](\d*)$/, '$1:$2'), lang, tag, line }
  if (tag.startsWith('<<<')) return { ...include, ...parseSnippetOptions(options) }

  const regular = OPTION_SPELLINGS.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), options)
  return { ...include, options: listTagOptions(parseTagArguments(regular), address) }
}

export function getFileLanguage(address: string): string {
  return resolveCodeLanguage(address.split('/').at(-1)!) ?? 'text'
}
