import type { CitedArticle } from './cited-article.ts'
import type { SlideLine } from './slide-lines.ts'
import { findRunEnd, foldText, getLeafText, splitWords } from '../text/prose/words.ts'
import { listDrawingLines, listLabelLines } from './slide-lines.ts'

const RUN_WORDS = 5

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

/**
 * Returns a function that finds where a line repeats five consecutive words which the article has, but not in its public
 * text: in the line itself, or from one of its drawing's labels on. A private drawing counts whatever its labels.
 */
export function createPrivateTextFinder(article: CitedArticle): (line: SlideLine) => SlideLine | undefined {
  const { title, meta, blocks, unfilteredText, privateDrawings } = article
  const drawingLines = blocks.flatMap(({ node, first }) => listDrawingLines(node, first))
  const publicText = [
    title,
    meta.subtitle,
    meta.description,
    ...meta.authors,
    ...blocks.map(({ fullText }) => fullText),
    ...drawingLines.map(({ text }) => text),
  ].join('\n')
  const privateRuns = new Set(listRuns(unfilteredText.replace(/https?:\/\/[^\s)>"]+/g, '')))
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
