import { mkdtemp, rm, writeFile } from 'node:fs/promises'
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
    expect(notes[2]!.pages[0]).toContain('<p>Breathe.</p>\n<p>▸ Go <em>on</em>.</p>')
    expect(notes[1]!.pages[0]).toContain('Wait for ')
  } finally {
    await rm(folder, { recursive: true })
  }
})
