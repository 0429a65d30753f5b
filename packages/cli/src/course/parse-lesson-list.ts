import leven from 'leven'
import { splitFrontMatter } from '#compiler'
import { ignoreInvalid } from './course-file.ts'
import { hasDocumentExtension } from './list-documents.ts'

export interface ListEntry {
  /** Relative to the index. */
  name: string
  line: number
}

/** The `lessons` key of an index. */
interface ParsedList {
  line: number
  /** Missing if the list is malformed. */
  entries?: ListEntry[]
}

const RE_KEY = /^[\s"'[{]*(l[\p{L}_-]+)["'\]]*\s*(?:[:=：]|(?=\[)|$)/iu
const RE_CONTINUATION = /^(?:[\s"'*+[\]]|-(?!--)|$)|^[^:=]+\.\w+$/
const RE_COMMENT = /(?:^|\s)#.*/
const RE_URL = /https?:\/\/\S+/g
const RE_LINK = /\]\(|\[\[/
const RE_ITEM_SEPARATOR = /[,;:"'[\]{}]|^\s*[-*+]/

const isFileName = (item: unknown): item is string =>
  typeof item === 'string' && hasDocumentExtension(item.replaceAll(RE_URL, ''))

function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isEmpty)
  return ['null', '""', '{}'].includes(JSON.stringify(value))
}

/** The page's text may describe the lessons, so only a file name on its own counts. */
const hasFileEntry = (text: string) => text.split(RE_ITEM_SEPARATOR).some(item => isFileName(item.trim()))

/** Finds `lessons` keys in the text, so also those that are misspelt, indented or outside the front matter. */
function findKeys(lines: string[]): { line: number; values: string[] }[] {
  return lines.flatMap((text, index) => {
    const [prefix = '', key = ''] = RE_KEY.exec(text) ?? []
    if (leven(key.toLowerCase(), 'lessons') > 2) return []

    const below = lines.slice(index + 1)
    const end = below.findIndex(next => !RE_CONTINUATION.test(next))
    const values = [text.slice(prefix.length), ...below.slice(0, end < 0 ? undefined : end)]
    // A table of contents in the page's text is no attempt at the list.
    return { line: index + 1, values: values.filter(value => !RE_LINK.test(value)) }
  })
}

/** Returns undefined if the index has nothing like a list of lessons. */
export async function parseLessonList(text: string, index: string): Promise<ParsedList | undefined> {
  const { data = {} } = (await ignoreInvalid(() => splitFrontMatter(text, index))) ?? {}
  const value =
    'lessons' in data ? data.lessons : Object.entries(data).find(([key]) => key.toLowerCase() === 'lessons')?.[1]
  const lines = text.split('\n').map(line => line.replace(RE_COMMENT, ''))
  const keys = findKeys(lines)
  const line = keys[0]?.line ?? 1

  const findLine = (name: string) => {
    const distance = lines.slice(line - 1).findIndex(written => written.includes(name))
    return line + Math.max(distance, 0)
  }
  if (Array.isArray(value) && value.every(isFileName))
    return { line, entries: value.map(name => ({ name, line: findLine(name) })) }

  // Otherwise a shell pattern would publish the files that a mistyped list leaves out.
  const attempt = keys.find(({ values }) => values.some(hasFileEntry))
  if (attempt) return { line: attempt.line }
  if (value === undefined) return undefined
  return { line, entries: isEmpty(value) ? [] : undefined }
}
