// @module-tag slow
import { describe, expect, it } from 'vitest'
import { ARTICLE, compileFile } from '../../../compiler/test/helpers/outline-fixtures.ts'
import {
  createAnswer,
  createEdits,
  fence,
  HEADER,
  openOutline,
  openProject,
  requestWith,
  SLIDE,
  WRONG_SLIDE,
} from './answers.ts'

const COMMENT = '<!-- unverified: 5 minutes -->'
const MARKED_SLIDE = WRONG_SLIDE.replace(' -->\n', ` -->\n${COMMENT}\n`)
const OTHER_SLIDE = '## Tests are next\n<!-- from: "The tests take 40" -->\n\nThey take 40 minutes'

function listCodes(outline = '', article?: string): string[] {
  return compileFile(outline, article).warnings.map(({ code }) => code)
}

describe('a new outline', () => {
  const article = `${ARTICLE}\n## Model\n\nThe cost is $t = a + b n^2$ in all.\n`

  it.each([
    ['number', WRONG_SLIDE],
    ['number in a script', `${SLIDE}\n\n<!-- script: It took 81 minutes. -->`],
    ['quotation', `${SLIDE}\n\n> It is the best thing that ever happened`],
    ['line of code', `## Setup\n<!-- from: "Lessons" -->\n\n${fence('yaml', 'port: <none> --> 1')}`],
    ['formula', '## Cost\n<!-- from: "The cost is" -->\n\n$$t = a - b n^2$$'],
    ['remark', `${SLIDE}\n\nThe remaining slides stay the same:`],
  ])('has its wrong %s marked, until the author declares it', async (_, slide) => {
    const { marked } = await (
      await openProject({ 'builds.md': article.replace('.png', '.svg') })
    )([createAnswer(slide)])

    expect(listCodes(marked, article)).toEqual(['unverified'])
    expect(compileFile(marked!, article).text).not.toContain('unverified')
    expect(listCodes(marked!.replaceAll('unverified:', 'adds:'), article)).toEqual([])
  })

  it.each([
    ['missing', '', 'citation-missing'],
    ['broken', '<!-- from: "words that nobody wrote" -->', 'citation-not-found'],
  ])('has a wrong number marked if its citation is %s', async (_, citation, code) => {
    const { marked } = await requestWith(createAnswer(`${SLIDE}\n\n## Slow\n${citation}\n\nIt took 81 minutes`))
    expect(listCodes(marked).sort()).toEqual([code, 'unverified'])
  })

  it('has a wrong number on its cover marked', async () => {
    const { marked } = await requestWith(createAnswer(SLIDE, 'title: Save 81 minutes'))
    expect(listCodes(marked)).toEqual(['unverified'])
  })

  it('has no comment if a repair corrects the fact', async () => {
    const { marked, text } = await requestWith(createAnswer(WRONG_SLIDE), createAnswer())
    expect(marked).toBe(text)
  })

  it('shows no more of an image than the article does', async () => {
    const crop = 'times.svg#xywh=percent:0,0,50,50'
    const request = await openProject({ 'builds.md': ARTICLE.replace('times.png', crop) })
    const images = [crop, 'times.svg', 'times.svg#xywh=percent:50,0,50,50'].map(url => `![](${url})`)

    const { marked } = await request([createAnswer([SLIDE, ...images].join('\n\n'))])
    expect(marked!.match(/!\[.*/g)).toEqual([images[0]])
  })

  it('can neither accept a leak nor publish its article', async () => {
    const slide = `${SLIDE}\n\n<!-- slide: incremental, public -->\n- One\n\n<!-- slide: pub<!--slide:public-->lic -->\nTwo`
    const { marked } = await requestWith(createAnswer(slide, 'publishSource: true'))
    expect(marked).not.toMatch(/public|publishSource/)
  })
})

it.each([
  ['stops nothing once its fact is corrected', MARKED_SLIDE.replace('to 5', 'to 6'), []],
  ["leaves the author's other mistake a warning", MARKED_SLIDE.replace('to 5', 'to 9'), ['number-not-in-source']],
  ['applies to its own slide only', `${SLIDE}\n${COMMENT}\n\n${WRONG_SLIDE}`, ['number-not-in-source']],
  ['outlasts the citation', MARKED_SLIDE.replace(/from: .*"/, 'from: none'), ['unverified']],
])('the comment %s', (_, slides, codes) => {
  expect(listCodes(HEADER + slides)).toEqual(codes)
})

describe('a revision', () => {
  async function revise(slides: string[], ...edits: string[]) {
    const { marked } = await (await openOutline(slides))([createEdits(...edits)])
    return marked!
  }

  it('keeps the comment of a slide that stays', async () => {
    const outline = await openOutline([MARKED_SLIDE, OTHER_SLIDE], {}, HEADER, '\r\n')
    const { marked, prompts } = await outline([createEdits('keep 2', 'keep 3')])
    expect(marked).toBe(outline.outline)
    expect(prompts.join()).not.toContain('unverified')
  })

  it.each([
    ['rewords the slide', `${WRONG_SLIDE}, at last`],
    ['declares the fact', `${WRONG_SLIDE}\n<!-- adds: 5 min -->`],
    ['drops the citation', WRONG_SLIDE.replace(/from: .*"/, 'from: none')],
  ])('keeps one comment if the model %s', async (_, slide) => {
    const marked = await revise([MARKED_SLIDE, OTHER_SLIDE], `replace 2\n${slide}`, 'keep 3')
    expect(marked.match(/<!-- unverified.*/g)).toEqual([COMMENT])
    expect(listCodes(marked)).toEqual(['unverified'])
  })

  it('removes the comment with its fact', async () => {
    const slides = [OTHER_SLIDE, MARKED_SLIDE]
    expect(await revise(slides, 'keep 2', `replace 3\n${SLIDE}`)).toBe(`${HEADER}${OTHER_SLIDE}\n\n${SLIDE}\n`)
    expect(await revise(slides, 'keep 2', 'drop 3')).not.toContain('unverified')
  })

  it('sends no link that a hidden slide defines', async () => {
    const hidden = '## Exam\n<!-- slide: hide -->\n\n[exam]: https://example.org/ZQ'
    const { prompts } = await (await openOutline([`${SLIDE}, see [it][exam]`, hidden]))([createEdits('keep 2')])
    expect(prompts.join()).not.toContain('ZQ')
  })

  it("marks the model's mistake, and not the author's", async () => {
    const marked = await revise(
      [WRONG_SLIDE, OTHER_SLIDE],
      'keep 2',
      `replace 3\n${OTHER_SLIDE.replace('40 min', '44 min')}`,
    )
    expect(listCodes(marked)).toEqual(['number-not-in-source', 'unverified'])
  })
})
