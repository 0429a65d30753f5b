import type { Diagnostic } from '../model/diagnostics.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import { createReporter } from '../model/diagnostics.ts'
import { findNodes } from '../model/tree.ts'
import { countWords, getFigureUrl, takeWords } from '../text/prose/words.ts'
import { TITLE_DEPTH } from './cited-article.ts'

const MIN_PASSAGE_WORDS = 100

/** Lists what the talk leaves out: long passages that aren't `cited`, and images whose resolved URL isn't shown. */
export function reportCoverage(
  { file, blocks, imagePaths }: CitedArticle,
  cited: ReadonlySet<CitableBlock>,
  shownImages: ReadonlySet<string>,
): Diagnostic[] {
  const { notify, notices } = createReporter(file)
  let run: CitableBlock[] = []
  const endRun = () => {
    const words = run.reduce((sum, { text }) => sum + countWords(text), 0)
    const start = run.find(({ key }) => key !== '')
    if (start && words >= MIN_PASSAGE_WORDS)
      notify(start.first, `no slide cites the ${words} words from "${takeWords(start.text, 8)}"`, 'passage-not-covered')
    run = []
  }
  for (const block of blocks) {
    if (block.depth !== undefined || cited.has(block)) endRun()
    else if (block.node.type !== 'code') run.push(block)
    for (const { url } of findNodes(block.node, 'image').filter(image => !shownImages.has(getFigureUrl(image))))
      notify(block.first, `no slide shows ${imagePaths.get(url) ?? 'this image'}`, 'figure-unused')
  }
  endRun()
  return notices
}

/** Lists the headings whose own text isn't `cited` at all. */
export function listUncitedSections({ blocks }: CitedArticle, cited: ReadonlySet<CitableBlock>): string[] {
  const citedIds = new Set([...cited].map(({ sectionId }) => sectionId))
  const uncited = blocks.filter(({ depth, sectionId }) => depth === undefined && !citedIds.has(sectionId))
  const uncitedIds = new Set(uncited.map(({ sectionId }) => sectionId))

  return blocks
    .filter(({ depth, sectionId }) => depth !== undefined && uncitedIds.has(sectionId))
    .map(({ depth, text }) => (depth === TITLE_DEPTH ? 'The introduction' : text))
}
