import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '../../index.ts'
import { printArticle } from '../../src/outline/print-article.ts'
import { compileFile, readCited } from '../helpers/outline-fixtures.ts'

function publish(fields: string, opening = '') {
  const source = `---\ntitle: Pond\n${fields}\n---\n\n${opening}\n\n## Frogs\n\nThey lay eggs.\n`
  const { text, slides, notices, warnings } = compile(source, { file: 'a.md' })
  const reading = buildReadingView(source, { file: 'a.md' })
  const prompt = printArticle(readCited(source))
  const outline = compileFile('---\nsource: builds.md\n---\n\n## A\n<!-- from: none -->\n\nB.', source)

  const outputs = [text, JSON.stringify(reading), prompt, outline.text]
  return { authors: slides[0]!.props.authors, outputs, notices, warnings }
}

const NOTICE = { code: 'frontmatter-value', line: 3, message: expect.stringContaining('by is left out') }

describe('params.author in front matter', () => {
  it.each([
    'params:\n  author: Example Author\n  reviewer: ZQ',
    'params:\n  author: { name: Example Author, email: ZQ@example.org }',
    'params:\n  authors: [Example Author]\nby: ZQ',
  ])('publishes only the name in %j', fields => {
    const { outputs, notices } = publish(fields)

    for (const output of outputs) expect(output).toContain('Example Author')
    expect(outputs.join()).not.toContain('ZQ')
    expect(notices).toEqual([])
  })

  it.each([
    ['params:\n  author: smith@example.org', '', 1],
    ['params:\n  author: Rex Smith', 'By Ann Lee', 1],
    ['params:\n  author: Rex Smith\nauthor: Ann Lee', '', 0],
    ['params:\n  author: Rex Smith\n  hideAuthor: true', '', 0],
    ['params:\n  author: Rex Smith\nshowAuthor: false', '', 0],
    ['params:\n  author: { id: smith }', '', 0],
  ])('stays private in %j', (fields, opening, noticeCount) => {
    const { outputs, notices } = publish(fields, opening)

    expect(outputs.join()).not.toMatch(/smith/i)
    expect(notices.map(({ line }) => line)).toEqual(Array.from({ length: noticeCount }).fill(4))
  })
})

describe('by: in front matter', () => {
  it.each([
    'Ann Lee',
    'Ann Lee, Bob Ray and Zoe Fox',
    'Ludwig van der Waals',
    'J. R. R. Ward & J.-P. Roux',
    "Dr. Siobhán O'Brien-McKay",
    'María José de la Cruz',
    'Omar al-Farsi',
    'Jean-Luc Moreau',
    'Marta Kowalska',
    'Li Wei',
    'Nguyễn Văn An',
    'Иван Петров',
    'Νίκος Παππάς',
    '山田 太郎',
    '王小明、李华',
    '김민준',
  ])('publishes the names %j', names => {
    const { outputs, notices } = publish(`by: ${names}`)

    for (const output of outputs) expect(output).toContain(names)
    expect(notices).toEqual([])
  })

  it.each([
    '[Ann Lee, Bob Ray]',
    '[{ name: Ann Lee }, Bob Ray <bob@example.org>]',
    '["[Ann Lee](https://example.org)", Bob Ray]',
  ])('publishes only the names of %s', list => {
    const { authors, outputs } = publish(`by: ${list}`)

    expect(authors).toEqual(['Ann Lee', 'Bob Ray'])
    expect(outputs.join()).not.toContain('example.org')
  })

  it.each([
    '2027-03-01 internal deadline, ask the editor',
    '2027-03-01',
    'Friday',
    'Good Friday',
    'Lundi Matin',
    'End Of Term',
    'legal, do not share',
    'Legal Team',
    'Do Not Share',
    'TOP SECRET',
    'Hold Publication',
    'Project Falcon',
    'Plan B',
    'Fire Bob',
    'Sarah Disagrees',
    'Ann Lee Objects',
    'Reason Ann',
    'Bitte Prüfen',
    'Ana Revisa',
    'Срочно Проверить',
    '田中確認',
    '李审核',
    '정리중',
    'Ann Lee (reviewer)',
    'Ann Lee, confidential',
    'Ann Lee or Bob Ray',
    'Ann Lee?',
    'Ask Bob. Urgent',
    'ann@example.org',
    '@annlee',
    'Claude',
    'Claude Opus',
    'GPT-4',
    'Gemini Pro',
    '社外秘',
    '金曜日',
    '周五',
    '최종본',
    'لا تنشر',
  ])('keeps %j private, with a notice', value => {
    const { authors, outputs, notices, warnings } = publish(`by: ${JSON.stringify(value)}`)

    expect(authors).toBeUndefined()
    expect(outputs.join()).not.toContain(value)
    expect(notices).toMatchObject([NOTICE])
    expect(warnings).toEqual([])
  })

  it('keeps a whole list private if one item is no name', () => {
    expect(publish('by: [Ann Lee, do not share]').outputs.join()).not.toMatch(/Ann Lee|share/)
  })

  it.each(['By Ann Lee', '*Written by Ann Lee, 3 March*', 'Author: Ann'])('stays private beside %j', byline => {
    const { outputs, notices } = publish('by: [Tom Smith]', byline)

    expect(outputs.join()).not.toContain('Smith')
    expect(notices).toMatchObject([NOTICE])
  })

  it('is published above a sentence that starts like a byline', () => {
    expect(publish('by: Ann Lee', 'By the pond, it is quiet.').authors).toEqual(['Ann Lee'])
  })

  it('stays private in the outline of an article with an author', () => {
    const { text, notices } = compileFile(
      '---\nsource: builds.md\nby: Tom Smith\n---\n\n## A\n<!-- from: none -->\n\nB.',
    )

    expect(text).toContain('Jo Pond')
    expect(text).not.toContain('Smith')
    expect(notices).toContainEqual(expect.objectContaining(NOTICE))
  })

  it.each([
    ['by: Ann Lee\nauthor: Bob Ray', ['Bob Ray']],
    ['by: { sort: date }', undefined],
    ['by:', undefined],
  ])('is ignored in %j', (fields, authors) => {
    expect(publish(fields)).toMatchObject({ authors, notices: [] })
  })
})
