/** Compares every output with the compiler of 0.9.0 itself, which needs the git history. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import * as compiler from '#compiler'
import * as outlines from '#compiler/outline'
import { listMarkers } from '../../packages/compiler/test/hiding-articles.ts'
import { listOutputMarkers } from '../../packages/compiler/test/list-output-markers.ts'
import { createMarkedArticle } from '../../packages/compiler/test/marked-articles.ts'
import { extractCompiler } from '../../scripts/extract-compiler.ts'

const ARTICLES = 2000

function subtract(list: string[], ...others: string[][]): string[] {
  return list.filter(item => others.every(other => !other.includes(item)))
}

it('publishes nothing that 0.9.0 kept private, and rarely less', async () => {
  const folder = extractCompiler('1d1ddcb0')
  const releasedCompiler = await import(join(folder, 'index.ts'))
  const releasedOutlines = await import(join(folder, 'outline.ts'))
  const problems: string[] = []
  let withLess = 0

  for (let seed = 0, count = 0; count < ARTICLES; seed++) {
    const article = createMarkedArticle(seed)
    // Both releases refuse an outline without slides.
    if (article.isOutline && !/^## /m.test(article.source)) continue

    count++
    const before = listOutputMarkers(releasedCompiler, releasedOutlines, article)
    const after = listOutputMarkers(compiler, outlines, article)

    // 0.9.0 left a question on a section's later slide out of the deck, although its reading view showed it.
    const questions = listMarkers(article.source.match(/slide: question .*/g)?.join(' ') ?? '')
    const publicQuestions = questions.filter(marker => before.inReadingView.includes(marker))

    const found = [
      ...subtract(after.published, before.published),
      ...subtract(after.inReadingView, before.inReadingView),
      ...subtract(after.cited, before.cited),
      // A heading that only the reading view shows can get a redirect.
      ...subtract(after.inDeck, before.inDeck, after.inRedirects, publicQuestions),
      ...subtract(after.warnings, before.warnings),
    ]
    problems.push(...found.map(problem => `${seed}: ${problem}`))
    if (subtract(before.published, after.published).length > 0) withLess++
  }

  console.log(`${withLess} of ${ARTICLES} articles publish less than in 0.9.0`)
  expect(problems).toEqual([])
  expect(withLess).toBeLessThan(ARTICLES * 0.08)
})
