import { readFileSync } from 'node:fs'
import process from 'node:process'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkStringify from 'remark-stringify'
import { unified } from 'unified'
import { compile, MAX_ARTICLE_BYTES } from '#compiler'
import { clearCaches } from '#compiler/source'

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

const compileTime = measureSeconds(text => compile(text, { file: 'article.md' }), small, 5)
const remarkTime = measureSeconds(text => remark.processSync(text), small, 5)
console.log(
  `compiler: ${(1 / compileTime).toFixed(1)} articles/s of ${(small.length / 1000).toFixed(0)} kB; ` +
    `${(compileTime / remarkTime).toFixed(2)} times remark's parse and stringify (${(1 / remarkTime).toFixed(1)}/s)`,
)

const sizes = [0.125, 0.25, 0.5, 0.98].map(share => share * MAX_ARTICLE_BYTES)
const rates = sizes.map(size => {
  const text = createArticle(size)
  const took = measureSeconds(text => compile(text, { file: 'article.md' }), text, size > 400_000 ? 1 : 2)
  const remarkTook = measureSeconds(text => remark.processSync(text), text, 1)
  const rate = text.length / 1e6 / took
  console.log(
    `compiler: ${(text.length / 1e6).toFixed(2)} MB in ${took.toFixed(2)} s, ${rate.toFixed(2)} MB/s; ` +
      `${(took / remarkTook).toFixed(2)} times remark`,
  )
  return rate
})
const growth = rates[0]! / rates.at(-1)!
console.log(
  `compiler: a byte of the largest takes ${growth.toFixed(2)} times what one of the smallest takes (1 = linear)`,
)
if (!(growth < 2)) {
  console.error('compiler: time grows faster than the article')
  process.exitCode = 1
}
