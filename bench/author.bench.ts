import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { compileArticle } from '../src/cli/deck/deck.ts'
import { fileOf } from '../src/files.ts'
import { firstSlide, startAuthor } from './author.ts'

/** How many times Slidev's own time the first slide may take. */
const MOST_FOR_FIRST = 1.95
/** Seconds that a save may take beyond Slidev's own. */
const MOST_FOR_SAVE = 0.7

const median = (times: number[]) => times.toSorted((a, b) => a - b)[times.length >> 1]!
const said = (times: number[]) => `${median(times).toFixed(2)} s (${times.map(time => time.toFixed(2)).join(' ')})`

const ADDED = 'This sentence is edited by its author.'
const folder = await mkdtemp(join(tmpdir(), 'podium-author-'))
try {
  // The talk's own article as any teacher's, and the same deck edited by hand.
  const article = join(folder, 'article.md')
  const text = await readFile(fileOf('talk/article/introducing-kubernetes-architecture.en.md'), 'utf8')
  await writeFile(article, text.replace(/^## .*$/m, heading => `## First of all\n\n${ADDED}\n\n${heading}`))
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const deck = join(folder, 'deck', 'by-hand.md')
  await copyFile(entry, deck)

  const programs = {
    podium: {
      program: 'node',
      args: ['src/cli/podium.ts', 'present', article, '--no-open', '--port', '3931'],
      file: article,
    },
    slidev: { program: 'slidev', args: [deck, '--port', '3932'], file: deck },
  }
  const firsts: Record<keyof typeof programs, number[]> = { podium: [], slidev: [] }
  // What both keep for the next time is made first.
  for (let round = -1; round < 3; round++) {
    for (const name of ['slidev', 'podium'] as const) {
      const took = await firstSlide(programs[name])
      if (round >= 0)
        firsts[name].push(took)
    }
  }
  console.log(`first slide: Podium ${said(firsts.podium)}, Slidev ${said(firsts.slidev)}`)

  const podium = await startAuthor({ ...programs.podium, address: 'first-of-all', sentence: ADDED })
  const slidev = await startAuthor({ ...programs.slidev, address: 'first-of-all', sentence: ADDED })
  const saves: typeof firsts = { podium: [], slidev: [] }
  for (let round = -2; round < 9; round++) {
    const took = { slidev: await slidev.save(), podium: await podium.save() }
    if (round >= 0) {
      saves.podium.push(took.podium)
      saves.slidev.push(took.slidev)
    }
  }
  await podium.end()
  await slidev.end()
  console.log(`from saving to the slide: Podium ${said(saves.podium)}, Slidev ${said(saves.slidev)}`)

  const first = median(firsts.podium) / median(firsts.slidev)
  const more = median(saves.podium) - median(saves.slidev)
  console.log(
    `author: the first slide takes ${first.toFixed(2)} times Slidev's own time; `
    + `a save ${more.toFixed(2)} s more than Slidev's`,
  )
  if (first > MOST_FOR_FIRST || more > MOST_FOR_SAVE)
    process.exitCode = 1
}
finally {
  await rm(folder, { recursive: true })
}
