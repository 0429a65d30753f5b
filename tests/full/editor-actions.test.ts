import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { tryAllEdits } from '../../packages/editor/test/helpers.ts'
import { listFixtureArticles } from '../e2e/inspect-articles.ts'

/** SOURCES.md lists where the articles come from. */
const isArticle = (path: string) => /\.mdx?$/.test(path) && path !== 'SOURCES.md'

/** `ARTICLES=folder` uses that folder's articles, and `SLIDES=9` samples nine slides of each. */
async function listArticles(): Promise<string[]> {
  const { ARTICLES: folder } = process.env
  return folder === undefined
    ? listFixtureArticles('articles')
    : (await readdir(folder, { recursive: true })).filter(isArticle).map(path => join(folder, path))
}

it('more than 95% of the edits that the editor offers have their intended effect', async () => {
  const attempts = []
  for (const path of await listArticles())
    attempts.push(...(await tryAllEdits(path, Number(process.env.SLIDES ?? Infinity))))
  const kinds = Map.groupBy(attempts, ({ kind }) => kind)
  const counted = [...kinds, ['all', attempts] as const].map(([kind, all]) => {
    const [right, refused] = ['right', 'refused'].map(
      expected => all.filter(({ outcome }) => outcome === expected).length,
    ) as [number, number]
    return { kind, right, refused, offered: all.length - refused }
  })
  console.log(
    counted
      .map(({ kind, right, offered, refused }) => `${kind}: ${right} right of ${offered} offered, ${refused} refused`)
      .join('\n'),
  )
  console.log(
    attempts
      .filter(({ outcome }) => outcome === 'wrong')
      .map(({ article, slide, kind }) => `${article} ${slide} ${kind}`)
      .join('\n'),
  )
  const { right, offered } = counted.at(-1)!
  expect(right / offered).toBeGreaterThan(0.95)
})
