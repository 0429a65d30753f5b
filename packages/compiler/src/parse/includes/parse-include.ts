import { resolveCodeLanguage } from '../../text/code/resolve-language.ts'

/** A file, or a part of one, that an article includes. */
export interface Include {
  /** The path as written in the article. */
  address: string
  /** A region name, or a line range as `first:last`. */
  part?: string
  /** The code language, if specified. */
  lang?: string
  /** Fence options for the code. */
  options?: string
  /** The original syntax, for warnings. */
  tag: string
  /** 0-based. */
  line: number
}

/** Keys and credentials are never read, wherever they are. */
export function isSecretFile(path: string): boolean {
  return /\.(?:pem|key|p12|pfx|jks|keystore|kdbx|asc|gpg)$|(?:^|[/\\])(?:id_\w+|kubeconfig|credentials?|secrets?)(?:\.\w+)?$/i.test(
    path,
  )
}

const PATH = '(?<address>[^\\s"\'<>{}()[\\]:#]+\\.\\w+)'
/** Whole-line include syntaxes. Each captures the path, and optionally a part and a language. */
const INCLUDE_SYNTAXES = [
  // mdBook
  `\\{\\{#(?:include|rustdoc_include|playground|playpen)\\s+${PATH}(?::(?<part>[\\w:-]*))?[^}]*\\}\\}`,
  // VitePress and Slidev
  `<<<\\s*["']?${PATH}["']?(?:#(?<part>[\\w-]+))?(?<options>(?:\\s*\\{[^}]*\\})*(?:\\s*(?<lang>[a-zA-Z][\\w+#-]*))?.*)`,
  `<!--\\s*@include:\\s*${PATH}(?:#[\\w-]+)?(?:\\{(?<part>[\\d,]+)\\})?\\s*-->`,
  // VuePress
  `@\\[code(?:\\{(?<part>[\\d:-]+)\\})?(?:\\s+(?<lang>[\\w-]+))?\\]\\(${PATH}\\)`,
  // Python-Markdown snippets and includes (MkDocs)
  `;?-+8<-+\\s*["']${PATH}(?::(?<part>[\\w:-]+))?["']`,
  `\\{!\\s*${PATH}[^}]*!\\}`,
  `\\{\\*\\s*${PATH}[^}]*\\*\\}`,
  // Microsoft Learn
  `\\[!INCLUDE\\s*\\[[^\\]]*\\]\\(${PATH}[^)]*\\)\\]`,
  `\\[!code-(?<lang>[\\w+#-]+)\\s*\\[[^\\]]*\\]\\(${PATH.replace(':#]', ':#?]')}(?:\\?(?:name|range)=(?<part>[\\w-]+))?[^)]*\\)\\]`,
  `:::code\\s+language="(?<lang>[\\w+#-]+)"\\s+source="${PATH}"(?:\\s+(?:id|range)="(?<part>[\\w-]+)")?[^:]*:::`,
  // HonKit and GitBook
  `\\[(?:import|include)(?::["']?(?<part>[\\w-]+)["']?)?(?:\\s*[:,][^\\]]*)?\\]\\(${PATH}\\)`,
  // markdown-it-include, Markdown Preview Enhanced, gulp
  `(?:!!!\\s*include\\s*\\(\\s*|@import\\s+["']|@@include\\(\\s*["']|!include\\s+)${PATH}["']?.*`,
].map(form => new RegExp(`^${form}$`))

/** Parses a line as an include in any supported syntax. */
export function parseInclude(source: string, line: number): Include | undefined {
  const tag = source.trim()
  const { address, part, lang, options } = INCLUDE_SYNTAXES.map(form => form.exec(tag)?.groups).find(Boolean) ?? {}
  return address === undefined
    ? undefined
    : { address, part: part?.replace(/^(\d+)[-,](\d*)$/, '$1:$2'), lang, options, tag, line }
}

export const RE_MARKDOWN: RegExp = /\.(?:md|mdx|markdown|mkd|qmd|rmd)$/i

export function describeUnreadable(address: string): string {
  return `can't read ${address} in the article's folder or site. Check the path`
}

export function describeMissingPart(address: string, part: string): string {
  return /^[\d:]*$/.test(part)
    ? `${address} has no such lines. Check their numbers`
    : `${address} has no such region. Start it with a comment that says "#region ${part}"`
}

export function getFileLanguage(address: string): string {
  return resolveCodeLanguage(address.split('/').at(-1)!) ?? 'text'
}

const RE_REGION_START = /(?:#\s?region|ANCHOR:|--8<-- \[start:|#docregion|\[START|tag::|snippet-start:?)\s*\[?([\w-]*)/i
const RE_REGION_END = /#\s?endregion|ANCHOR_END:|--8<-- \[end:|#enddocregion|\[END|end::|snippet-end/i

export interface RegionLine {
  text: string
  /** In the whole file, from 0. */
  line: number
}

/** Returns the requested part of a file, dedented and without region markers. */
export function extractRegion(text: string, part: string | undefined): RegionLine[] | undefined {
  const lines = text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/\n+$/, '')
    .split('\n')
  if (part === undefined || part === '' || part === ':') return dedent(lines)
  const range = /^(\d*)(?:(:)(\d*))?$/.exec(part)
  if (range) {
    const first = Number(range[1] || 1)
    return dedent(lines.slice(first - 1, range[2] ? Number(range[3] || lines.length) : first), first - 1)
  }
  const start = lines.findIndex(line => RE_REGION_START.exec(line)?.[1] === part)
  if (start < 0) return undefined
  const end = lines.findIndex(
    (line, at) =>
      at > start &&
      RE_REGION_END.test(line) &&
      (line.includes(part) || !/[\w-]+\s*(?:(?:\]|-->|\*\/)\s*)?$/.test(line.replace(RE_REGION_END, ''))),
  )
  return dedent(lines.slice(start + 1, end < 0 ? undefined : end), start + 1)
}

function isRegionMarker(text: string): boolean {
  return (RE_REGION_START.test(text) || RE_REGION_END.test(text)) && /^\s*(?:\/\/|[#;%*]|--|\/\*|<!--)/.test(text)
}

function dedent(lines: string[], firstLine = 0): RegionLine[] {
  const getIndent = (text: string) => text.length - text.trimStart().length
  const content = lines.flatMap((text, index) => (isRegionMarker(text) ? [] : [{ text, line: firstLine + index }]))
  const margin = Math.min(...content.filter(({ text }) => text.trim() !== '').map(({ text }) => getIndent(text)))

  return content.map(({ text, line }) => ({ text: text.slice(Math.min(margin, getIndent(text))), line }))
}
