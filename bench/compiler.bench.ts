import { readFileSync } from 'node:fs'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkStringify from 'remark-stringify'
import { unified } from 'unified'
import { compile, MAX_ARTICLE_BYTES } from '#compiler'
import { clearCaches } from '#compiler/source'
import { measureCpuTime, measureMedianPair } from './compare-times.ts'
import { report, reportRatio } from './report.ts'

const MAX_REMARK_RATIOS = { small: 6.78, large: 5.6 }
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

const small = createArticle(0)
compile(small, { file: 'warm-up.md' })
remark.processSync(small)

/** Returns the seconds per character. */
async function compareWithRemark(text: string, rounds: number, limit: number): Promise<number> {
  const [time, baseline] = await measureMedianPair(rounds, async () => {
    clearCaches()
    return [
      await measureCpuTime(() => compile(text, { file: 'article.md' })),
      await measureCpuTime(() => remark.processSync(text)),
    ]
  })
  reportRatio(`Compiling ${Math.round(text.length / 1000)} kB, relative to remark`, [time, baseline], limit)
  return time / text.length
}

const smallRate = await compareWithRemark(small, 15, MAX_REMARK_RATIOS.small)
const largeRate = await compareWithRemark(createArticle(0.98 * MAX_ARTICLE_BYTES), 3, MAX_REMARK_RATIOS.large)
report('Time per byte of the large article, relative to the small one', {
  value: largeRate / smallRate,
  limit: MAX_GROWTH,
})
