import type { Deck } from '#compiler'
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import config from '../../deck.config.ts'
import { mergeCodeSummaries, summarizeCodeFiles } from '../../packages/cli/src/deck/summarize-code-files.ts'

const SNIPPETS = readdirSync(resolveProjectPath('snippets')).map(name => `../../snippets/${name}`)
const TALK_LINE = `Code from the talk: ${SNIPPETS.length} files in snippets/`

function summarize(article: string, paths: string[]): string[] {
  const deck = { codeFiles: paths.map(path => ({ path, isPart: false })) } as Deck
  return summarizeCodeFiles(deck, { article, path: resolveProjectPath(article), source: '', sourceWarnings: [] })
}

it('counts the talk’s snippets in one line for both languages', () => {
  const decks = config.decks.map(({ article }) => ({ codeSummary: summarize(article, SNIPPETS) }))

  expect(mergeCodeSummaries(decks)).toEqual([TALK_LINE])
})

it('names a file that you add to the talk, even among its snippets', () => {
  const { article } = config.decks[0]!

  expect(summarize(article, [...SNIPPETS, '../../snippets/prod.yaml', 'web.yaml'])).toEqual([
    TALK_LINE,
    `Code in ${article}: ../../snippets/prod.yaml, web.yaml`,
  ])
})

it('names your own snippet that is called like one of the talk’s', () => {
  expect(summarize('course/a.md', ['snippets/web.yaml'])).toEqual(['Code in course/a.md: snippets/web.yaml'])
})
