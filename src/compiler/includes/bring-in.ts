import type { Code, Nodes, RootContent } from 'mdast'
import type { Inclusion, TextLookup } from './inclusion.ts'
import { placeAt, text } from '../tree.ts'
import { CLOSE, inclusionOf, languageOfFile, OPEN, partOf } from './inclusion.ts'

const RE_SIGN = new RegExp(`${OPEN}(\\d+)${CLOSE}`, 'g')
const RE_ONLY_SIGN = new RegExp(`^<!--${OPEN}(\\d+)${CLOSE}-->$`)
const RE_MARKDOWN = /\.(?:md|mdx|markdown|mkd|qmd|rmd)$/i
/** How files are brought into code, and the languages of code that may show it. */
const RE_IN_CODE = /^(?:\{\{#|;?-+8<|\{[!*])/
const RE_SHOWN = /^(?:$|te?xt|plain|md|markdown|html)/i
/** Characters of a file that may stand within a sentence: a version, say. */
const MAX_INLINE = 80

/** What bringing files in needs. */
export interface Bringing {
  inclusions: Inclusion[]
  findText: TextLookup
  /** Reads a file of Markdown that is brought in. */
  blocksOf: (markdown: string) => RootContent[]
  /** Takes what isn't there. */
  leaveOut: (inclusion: Inclusion) => void
}

/** Puts the files that an article brings in where it names them: Markdown as its blocks, anything else as code. */
export function bringIn(blocks: RootContent[], bringing: Bringing): RootContent[] {
  const { inclusions, findText, blocksOf, leaveOut } = bringing
  const textOf = (inclusion: Inclusion): string | undefined => {
    const found = findText(inclusion.address)
    const part = found === undefined ? undefined : partOf(found, inclusion.part)
    if (part === undefined)
      leaveOut(inclusion)
    return part
  }

  const blocksFor = (inclusion: Inclusion, { position }: Nodes): RootContent[] => {
    const content = textOf(inclusion)
    if (content === undefined)
      return []
    const code: Code = { type: 'code', lang: inclusion.lang ?? languageOfFile(inclusion.address), value: content }
    return placeAt(RE_MARKDOWN.test(inclusion.address) && !inclusion.lang ? blocksOf(content) : [code], position)
  }

  const inSentence = (_: string, number: string): string => {
    const content = textOf(inclusions[Number(number)]!)?.trim() ?? ''
    if (content.length <= MAX_INLINE && !content.includes('\n'))
      return content
    leaveOut(inclusions[Number(number)]!)
    return ''
  }

  /**
   * A fence that holds nothing but the name of a file, as mdBook and MkDocs have it.
   * Without the file it is left out, unless it shows how that is written.
   */
  const intoCode = (node: Code): Code[] => {
    const lines = node.value.split('\n').map((line, i) => {
      const inclusion = inclusionOf(line, (node.position?.start.line ?? 1) + i)
      return { line, found: inclusion && RE_IN_CODE.test(inclusion.tag) ? textOf(inclusion) ?? '' : undefined }
    })
    const isEmpty = lines.every(({ line, found }) => found === '' || line.trim() === '')
    return isEmpty && !RE_SHOWN.test(node.lang ?? '')
      ? []
      : [{ ...node, value: lines.map(({ line, found }) => found || line).join('\n') }]
  }

  const bring = (node: Nodes): Nodes[] => {
    if (node.type === 'html') {
      const number = RE_ONLY_SIGN.exec(node.value.trim())?.[1]
      return number === undefined ? [node] : blocksFor(inclusions[Number(number)]!, node)
    }
    if (node.type === 'code')
      return /\{\{#|-8<-|\{[!*]/.test(node.value) ? intoCode(node) : [node]
    if (node.type === 'text')
      return [node.value.includes(OPEN) ? text(node.value.replace(RE_SIGN, inSentence)) : node]
    return 'children' in node ? [{ ...node, children: (node.children as Nodes[]).flatMap(bring) } as Nodes] : [node]
  }
  return blocks.flatMap(bring) as RootContent[]
}
