import { readFileSync } from 'node:fs'
import process from 'node:process'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkStringify from 'remark-stringify'
import { unified } from 'unified'
import { compile, MAX_ARTICLE_BYTES } from '#compiler'
import { clearCaches } from '#compiler/source'
import { report, reportRatio } from './report.ts'

const MAX_REMARK_RATIO = 5.6
/** The time per byte of the largest article, relative to that of the talk. */
const MAX_GROWTH = 2

/** The baseline: parsing and serializing the same Markdown, the minimum for any compiler. */
const remark = unified().use(remarkParse).use(remarkGfm).use(remarkStringify).freeze()

const article = readFileSync(
  new URL('../talk/article/introducing-kubernetes-architecture.en.md', import.meta.url),
  'utf8',
)
const [, front = '', body = ''] = /^(\+\+\+[\s\S]*?\n\+\+\+\n)([\s\S]*)$/.exec(article) ?? []

/** Creates an article of about this size by repeating the talk's sections. */
function createArticle(bytes: number): string {
  const times = Math.max(1, Math.floor((bytes - front.length) / new TextEncoder().encode(body).length))
  return front + Array.from({ length: times }, (_, i) => body.replace(/\{#([\w-]+)\}/g, `{#$1-${i}}`)).join('\n')
}

/** Measures CPU seconds, which other load affects less than wall time. Each round starts with empty caches. */
function measureSeconds(work: (text: string) => unknown, text: string, rounds: number): number {
  const times = Array.from({ length: rounds }, () => {
    clearCaches()
    const start = process.cpuUsage()
    work(text)
    const { user, system } = process.cpuUsage(start)
    return (user + system) / 1e6
  })
  return Math.min(...times)
}

const small = createArticle(0)
compile(small, { file: 'warm-up.md' })
remark.processSync(small)

/** Returns the seconds per character. */
function compareWithRemark(text: string, rounds: number): number {
  const time = measureSeconds(text => compile(text, { file: 'article.md' }), text, rounds)
  const baseline = measureSeconds(text => remark.processSync(text), text, rounds)
  reportRatio(`Compiling ${Math.round(text.length / 1000)} kB, relative to remark`, [time, baseline], MAX_REMARK_RATIO)
  return time / text.length
}

const smallRate = compareWithRemark(small, 5)
const largeRate = compareWithRemark(createArticle(0.98 * MAX_ARTICLE_BYTES), 1)
report('Time per byte of the large article, relative to the small one', {
  value: largeRate / smallRate,
  limit: MAX_GROWTH,
})
