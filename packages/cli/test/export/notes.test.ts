import { mkdtemp, mkdtempDisposable, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { renderNotes } from '../../src/export/pdf/print-speaker-notes.ts'

it('prints the notes of each slide under its title, including custom slides', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-notes-'))
  try {
    await writeFile(join(folder, 'mine.slide.md'), '# My turn\n\n<!--\nBreathe.\n\n[click] Go *on*.\n-->\n')
    await writeFile(
      join(folder, 'talk.md'),
      '---\nlang: en\n---\n\n# T\n\n## A & B\n\nOne.\n\n' +
        '<!-- note: Wait for <b>them</b>. -->\n<!-- slide: file mine.slide.md -->\n',
    )
    const { entry } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck') })
    const notes = await renderNotes(entry, () => [0])
    expect(notes.map(({ slide, title }) => `${slide} ${title}`)).toEqual([
      '1 T',
      '2 A & B',
      '3 My turn',
      '4 Questions?',
    ])
    expect(notes[2]!.pages[0]).toContain('<p>Breathe.</p>\n<p><b class="notes-click">▸2</b>  Go <em>on</em>.</p>')
    expect(notes[1]!.pages[0]).toContain('Wait for ')
  } finally {
    await rm(folder, { recursive: true })
  }
})

it('numbers slides and steps as the footer does, also if some steps aren’t printed', async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'podium-notes-'))
  const entry = join(folder.path, 'slides.md')
  const script = 'Open.\n\n[click] Second.\n\n[click:2] Fourth.\n\n[click] Fifth.'
  await writeFile(entry, `# Steps\n\n<!--\n${script}\n-->\n\n---\nlayout: end\n---\n\n# End\n\n---\n\n# More\n`)

  const notes = await renderNotes(entry, ({ index }) => (index === 0 ? [0, 3, 4] : [0]))
  const pages = notes[0]!.pages.map(html => html.replaceAll(/(?:<[^>]+>|\s)+/g, ' ').trim())

  expect(pages).toEqual(['Open.', '▸2 Second. ▸4 Fourth.', '▸5 Fifth.'])
  expect(notes.map(({ number }) => number)).toEqual(['1', '2', 'A1'])
})
