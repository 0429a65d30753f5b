import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compilePresented } from '../../src/deck/compile-presented.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { resolveArticle } from '../../src/deck/project-config.ts'
import { compile } from '../../src/index.ts'
import { formatError } from '../../src/log/format-error.ts'
import { createProject, readProject } from '../run-podium.ts'

const createTalk = (middle: string) =>
  `---\ntitle: Frogs\nlang: en\n---\n\n## Eggs\n\nFrogs lay eggs.\n\n${middle}\n\n## Ponds\n\nThey live in ponds.\n`

const EXAM = 'It asks ZQ.[^a]\n\n<!-- note: ZQ -->\n\n### Answers\n\nSay ZQ.\n\n[^a]: See ZQ.'
const MISSPELLED = createTalk(`## Exam ZQ\n\n<!-- slide: hdie -->\n\n${EXAM}`)
const WITH_SLIDE = createTalk('<!-- slide: file a.slide.md -->')

function prepare(files: Record<string, string>, name = 'talk.md') {
  const folder = createProject(files)
  return { folder, article: join(folder, name), outDir: join(folder, 'out') }
}

describe('an output', () => {
  it('stays as it was, with a line for each error and one hint', async () => {
    const { article, outDir } = prepare({ 'talk.md': createTalk('') })
    await compileArticle(article, { outDir })
    const previous = readProject(outDir)

    writeFileSync(article, `${MISSPELLED}\n<!-- private -->\n\nAsk ZQ.\n`)
    const message = await compileArticle(article, { outDir }).catch(error => formatError(error, false))

    expect(message).toMatch(/^(?:.*talk\.md:\d+: error: .*\n){2}.*slide: public.*--allow-leaks$/)
    expect(readProject(outDir)).toEqual(previous)
  })

  it('is written with allowLeaks', async () => {
    const { article, outDir } = prepare({ 'talk.md': MISSPELLED })
    expect((await compileArticle(article, { outDir, allowLeaks: true })).warnings).toHaveLength(1)
  })

  it('is refused by the public API too', () => {
    expect(() => compile(MISSPELLED, { file: 'talk.md' })).toThrow(/hdie/)
    expect(compile(MISSPELLED, { file: 'talk.md', allowLeaks: true }).warnings).toHaveLength(1)
  })

  it.each(['<!-- slide: hide -->', '<!-- slide: hdie -->', '<!-- private -->', '%% ZQ %%', '::: notes\nZQ\n:::'])(
    'is refused for %j in a custom slide, unless it is accepted',
    async marker => {
      const { folder, article, outDir } = prepare({ 'talk.md': WITH_SLIDE, 'a.slide.md': `# A\n\n${marker}\n\nB\n` })
      await expect(compileArticle(article, { outDir })).rejects.toThrow(/a\.slide\.md:3: error: .*hide: true/)

      writeFileSync(join(folder, 'a.slide.md'), `# A\n\n<!-- slide: public -->\n${marker}\n\nB\n`)
      expect((await compileArticle(article, { outDir })).warnings).toEqual([])
    },
  )

  it.each(['<<< ./db-secret.json', '<script setup>\nimport db from "./db-secret.json"\n</script>'])(
    'is refused for the secret file in %j',
    async body => {
      const files = {
        'talk.md': WITH_SLIDE,
        'a.slide.md': `# A\n\n${body}\n`,
        'db-secret.json': '{ "password": "ZQ" }',
      }
      const { article, outDir } = prepare(files)
      await expect(compileArticle(article, { outDir })).rejects.toThrow(/db-secret\.json:1: error: /)
    },
  )
})

describe('a presentation', () => {
  async function present(files: Record<string, string>, name?: string) {
    const { article, outDir } = prepare(files, name)
    const { entry, errors } = await compilePresented(await resolveArticle(article), { outDir })

    expect(errors).not.toEqual([])
    expect(JSON.stringify(readProject(outDir))).not.toContain('ZQ')
    return readFileSync(entry, 'utf8')
  }

  it.each<[string, Record<string, string>]>([
    ['a section with its subsections', { 'talk.md': MISSPELLED }],
    [
      'a range that the parser rejects',
      {
        'talk.md': createTalk(
          '## A\n\n<!-- slide: hide strat -->\n\n## B\n\nZQ\n\n## C\n\nZQ\n\n<!-- slide: hide end -->',
        ),
      },
    ],
    ['a section that hide names', { 'talk.md': createTalk('## Grades\n\nZQ').replace('lang', 'hide: [grades]\nlang') }],
    ['a custom slide', { 'talk.md': WITH_SLIDE, 'a.slide.md': '# ZQ\n\n<!-- slide: hide -->\n\nZQ\n' }],
    [
      'an include',
      { 'talk.md': createTalk('## A\n\n<!--@include: a.md-->'), 'a.md': '## B\n\n<!-- slide: hdie -->\n\nZQ\n' },
    ],
  ])('leaves out %s', async (_, files) => {
    expect(await present(files)).toMatch(/lay eggs[\s\S]*live in ponds/)
  })

  it('leaves out all that follows an unclosed comment', async () => {
    const text = await present({ 'talk.md': createTalk('## A\n\nThey hop. <!-- ZQ\n\n## B\n\nZQ') })
    expect(text).toContain('lay eggs')
    expect(text).not.toContain('ponds')
  })

  it("leaves out an outline's slides that cite the affected section", async () => {
    const slides =
      '## Eggs\n\n<!-- from: "Frogs lay eggs" -->\n\n- Frogs lay eggs\n\n## Test\n\n<!-- from: "It asks" -->\n\n- It asks ZQ\n'
    const outline = `---\nsource: talk.md\n---\n\n${slides}`
    expect(await present({ 'talk.md': MISSPELLED, 'talk.outline.md': outline }, 'talk.outline.md')).toContain(
      'lay eggs',
    )
  })
})
