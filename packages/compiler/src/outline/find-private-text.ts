import type { CitedArticle } from './cited-article.ts'
import type { SlideLine } from './slide-lines.ts'
import { findRunEnd, foldText, splitWords } from './words.ts'

const RUN_WORDS = 5

function listRuns(text: string): string[] {
  const words = splitWords(
    text
      .normalize('NFKD')
      .toLowerCase()
      .replace(/[\p{M}*_`]+/gu, '')
      .replace(/[^\p{L}\p{N}]+/gu, ' '),
  )
  return words.flatMap((_, at) => {
    const end = findRunEnd(words, at, RUN_WORDS)
    return end === undefined ? [] : words.slice(at, end).join('')
  })
}

/** Returns a function that finds the lines that repeat five consecutive words which the article has, but not in its public text. */
export function createPrivateTextFinder(article: CitedArticle): (lines: readonly SlideLine[]) => SlideLine[] {
  const { title, meta, blocks, unfilteredText } = article
  const publicText = [title, meta.subtitle, meta.description, ...meta.authors, ...blocks.map(({ text }) => text)].join(
    '\n',
  )
  const privateRuns = new Set(listRuns(unfilteredText.replace(/https?:\/\/[^\s)>"]+/g, '')))
  for (const run of listRuns(publicText)) privateRuns.delete(run)
  // Markup inside a word splits it in the file, but not in the public text.
  const publicKey = foldText(publicText)
  return lines =>
    lines.filter(({ node, text }) =>
      listRuns(node.type === 'code' ? node.value : text).some(run => privateRuns.has(run) && !publicKey.includes(run)),
    )
}
