/** Compares checking an outline with checking its article, at a usual size and at ten times that. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createStarterOutline, readCitedArticle } from '#compiler/outline'
import { clearCaches } from '#compiler/source'
import { compileArticle } from '../packages/cli/src/deck/compile.ts'
import { measureCpuTime, measureMedianPair } from './compare-times.ts'
import { reportRatio } from './report.ts'

const MAX_RATIO = 1.18
const ROUNDS = 11
/** A usual blog post, and a 10-minute talk about it. */
const USUAL_WORDS = 2500
const USUAL_MINUTES = 10

const talk = readFileSync(new URL('../talk/article/introducing-kubernetes-architecture.en.md', import.meta.url), 'utf8')
/** Without directives, ids and diagrams, which would time the simulator and the browser. */
const sections = talk
  .replace(/^\+\+\+[\s\S]*?\n\+\+\+\n|<!--[\s\S]*?-->|\{#[\w-]+\}|```mermaid[\s\S]*?```/g, '')
  .split(/^(?=#{2,} )/m)

/** Repeats the talk's sections. Each copy has other words at the start of its lines, so that it can be cited. */
function createArticle(words: number): string {
  let text = '---\ntitle: Kubernetes\nlang: en\n---\n\n'
  for (let at = 0; text.split(/\s+/).length < words; at++) {
    const copy = String.fromCharCode(97 + Math.floor(at / sections.length))
    text += sections[at % sections.length]!.replace(/^(#+ |[-*] |\d+\. )?(?=[A-Z*])/gm, `$1Copy${copy} `)
  }
  return text
}

/** The CPU time of `podium check`, without starting Node, which would hide any difference. */
function measureSeconds(path: string): Promise<number> {
  clearCaches()
  return measureCpuTime(() => compileArticle(path, { outDir: join(tmpdir(), 'podium-check'), check: true }))
}

using temporary = mkdtempDisposableSync(join(tmpdir(), 'podium-bench-'))
const folder = temporary.path
for (const scale of [1, 10]) {
  const article = createArticle(USUAL_WORDS * scale)
  const options = { file: 'post.md', minutes: USUAL_MINUTES * scale }
  const outline = createStarterOutline(article, readCitedArticle(article, options), 'post.md', options)
  writeFileSync(join(folder, 'post.md'), article)
  writeFileSync(join(folder, 'post.outline.md'), outline)
  const times = await measureMedianPair(ROUNDS, async () => [
    await measureSeconds(join(folder, 'post.outline.md')),
    await measureSeconds(join(folder, 'post.md')),
  ])
  const name = `Checking an outline, relative to its article of ${USUAL_WORDS * scale} words`
  reportRatio(name, times, MAX_RATIO)
}
