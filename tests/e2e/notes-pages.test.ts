import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { measurePageFill } from '../../packages/cli/src/export/pdf/measure-page-fill.ts'
import { printNotes } from '../../packages/cli/src/export/pdf/print-speaker-notes.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const SENTENCE = 'The cache keeps each result under the checksum of its inputs, so a second build finds it at once. '
/** The sentences of each script. Every third slide is a quiz, and one script is longer than a page. */
const LENGTHS = [3, 5, 2, 6, 1, 2, 4, 9, 3, 60, 4, 2, 3]
/** In points. */
const MARGINS = { top: 45, bottom: 51 }

function createSlide(length: number, index: number): string {
  const speech = SENTENCE.repeat(length)
  const isQuiz = index % 3 === 2
  const script = `Start ${index}. ${speech}${isQuiz ? `\n\n[click] ${speech}` : ''}End ${index}.`
  const body = isQuiz ? '- [ ] No\n- [x] Yes' : 'It is fast.'

  return `## Build ${index}${isQuiz ? '?' : '!'}\n<!-- from: none -->\n<!-- script: ${script} -->\n\n${body}\n`
}

it.each(['A4', 'Letter'] as const)('fills %s pages, and keeps each slide with its notes', async paper => {
  const folder = createProject({
    'builds.md': '---\nlang: en\n---\n\n# Builds\n\nThey are fast.\n',
    'builds.outline.md': ['---\nsource: builds.md\nscript: true\n---\n', ...LENGTHS.map(createSlide)].join('\n'),
  })
  const { entry } = await compileArticle(join(folder, 'builds.outline.md'), { outDir: join(folder, 'deck') })
  const out = join(folder, 'notes.pdf')
  await printNotes({ entry, out, paper, title: 'Builds' })

  const fills = await measurePageFill(await readFile(out), MARGINS)
  expect(Math.min(...fills.slice(0, -1))).toBeGreaterThan(0.68)

  const { pages } = await readPdf(await readFile(out))
  const findPage = (text: string) => pages.findIndex(page => page.replaceAll(/\s+/g, ' ').includes(text))
  for (const [index, length] of LENGTHS.entries()) {
    const page = findPage(`Build ${index}${index % 3 === 2 ? '?' : '!'}`)
    expect(page).toBeGreaterThanOrEqual(0)
    expect(findPage(`Start ${index}.`)).toBe(page)
    expect(findPage(`End ${index}.`) === page, `slide ${index}`).toBe(length < 60)
  }
})
