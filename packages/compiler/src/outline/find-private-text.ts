import type { CitedArticle } from './cited-article.ts'
import type { SlideLine } from './slide-lines.ts'
import { findNodes } from '../model/tree.ts'
import { findRunEnd, foldText, getLeafText, splitWords } from '../text/prose/words.ts'
import { listDrawingLines, listLabelLines } from './slide-lines.ts'

const RUN_WORDS = 5
const RE_URL = /https?:\/\/[^\s)>"]+/g
const RE_TARGET = /(?<=\]\(|src=["'])[^\s()"']+/g
/** The front matter key, the tags or the attributes of a title or a byline. */
const RE_TITLE_MARKUP = /^\s*"?(?:\w*title|description|authors?)"?\s*[:=]|<\/?h1\b[^<>]*>|\{#[\w-]+\}/gi

function listPlainWords(text: string): string[] {
  return splitWords(
    text
      .normalize('NFKD')
      .toLowerCase()
      .replace(/[\p{M}*_`]+/gu, '')
      .replace(/[^\p{L}\p{N}]+/gu, ' '),
  )
}

function listRuns(text: string): string[] {
  const words = listPlainWords(text)
  return words.flatMap((_, at) => {
    const end = findRunEnd(words, at, RUN_WORDS)
    return end === undefined ? [] : words.slice(at, end).join('')
  })
}

/** Splits the source at its public titles and byline, which would form runs with their keys and neighbouring lines. */
function splitAtTitles({ title, meta, blocks, unfilteredText, imagePaths }: CitedArticle): string[] {
  const headings = blocks.filter(({ depth }) => depth !== undefined).map(({ text }) => text)
  const titles = [title, meta.subtitle ?? '', meta.description ?? '', ...meta.authors, ...headings].map(foldText)
  const isTitle = (line: string) => {
    const value = line.replace(RE_TITLE_MARKUP, '')
    const key = foldText(value)
    // A key's value may continue on the next line.
    return value === line ? key !== '' && titles.includes(key) : titles.some(text => text.startsWith(key))
  }

  // The path of a public image is neither private nor in the public text.
  const paths = blocks.flatMap(({ node }) => findNodes(node, 'image')).map(({ url }) => imagePaths.get(url))
  const source = unfilteredText.replace(RE_URL, '').replace(RE_TARGET, path => (paths.includes(path) ? '' : path))

  const parts: string[][] = [[]]
  for (const line of source.split('\n')) {
    if (isTitle(line)) parts.push([])
    else parts.at(-1)!.push(line)
  }
  return parts.map(lines => lines.join('\n'))
}

/**
 * Returns a function that finds where a line repeats five consecutive words which the article has, but not in its public
 * text: in the line itself, or from one of its drawing's labels on. A private drawing counts whatever its labels.
 */
export function createPrivateTextFinder(article: CitedArticle): (line: SlideLine) => SlideLine | undefined {
  const { title, meta, blocks, privateDrawings } = article
  const drawingLines = blocks.flatMap(({ node, first }) => listDrawingLines(node, first))
  const publicText = [
    title,
    meta.subtitle,
    meta.description,
    ...meta.authors,
    ...blocks.map(({ fullText }) => fullText),
    ...drawingLines.map(({ text }) => text),
  ].join('\n')
  const privateRuns = new Set(splitAtTitles(article).flatMap(listRuns))
  const privateLabels = privateDrawings.map(({ labels }) => labels.map(({ text }) => text).join('\n'))
  for (const run of privateLabels.flatMap(listRuns)) privateRuns.add(run)
  for (const run of listRuns(publicText)) privateRuns.delete(run)
  // Markup inside a word splits it in the file, but not in the public text.
  const publicKey = foldText(publicText)
  const isPrivate = (run: string) => privateRuns.has(run) && !publicKey.includes(run)

  return line => {
    const { node, text, drawing } = line
    if (privateDrawings.some(({ name }) => name === drawing?.name)) return line

    const start = listRuns(node.type === 'code' ? node.value : text).findIndex(isPrivate)
    if (!drawing) return start < 0 ? undefined : line
    if (start < 0) return node.type === 'image' && listRuns(node.alt ?? '').some(isPrivate) ? line : undefined

    let words = 0
    return (
      listLabelLines(drawing).find(label => {
        words += listPlainWords(getLeafText(label.node)).length
        return words > start
      }) ?? line
    )
  }
}
