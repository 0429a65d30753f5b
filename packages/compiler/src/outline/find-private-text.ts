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
  const unfiltered = new Set(listRuns(unfilteredText.replace(/https?:\/\/[^\s)>"]+/g, '')))
  const publicKey = [foldText([title, meta.description, ...meta.authors].join()), ...blocks.map(({ key }) => key)].join(
    '',
  )
  return lines =>
    lines.filter(({ node, text }) =>
      listRuns(node.type === 'code' ? node.value : text).some(run => unfiltered.has(run) && !publicKey.includes(run)),
    )
}
