import type { CompileOptions } from '../index.ts'
import { describe, expect, it, vi } from 'vitest'
import { buildReadingView, compile, findPublicExercises, findPublicIncludes } from '../index.ts'
import { compileOutline, readCitedArticle, readOutline } from '../outline.ts'

const HIDE = '<!-- slide: this, hide -->'
const HIDE_ONLY = '<!-- slide: this, hide only -->'
const SENTENCE = 'takes a long rope, two steady hands and a good deal of patience before it holds in the wind.'

function publish(body: string, options: Partial<CompileOptions> = {}, frontmatter = '') {
  const source = `---\ntitle: Knots\nlang: en\n${frontmatter}\n---\n\n${body}\n`
  const deck = compile(source, { file: 'a.md', ...options })
  const { passages } = buildReadingView(source, { file: 'a.md', ...options, hiddenParts: deck.hiddenParts })
  const reading = JSON.stringify(passages)

  return { ...deck, source, reading, outputs: deck.text + reading + JSON.stringify(deck.publicBlocks) }
}

function repeatLines(count: number, create: (index: number) => string, separator = '\n'): string {
  return Array.from({ length: count }, (_, index) => create(index + 1)).join(separator)
}

describe('what goes with a hidden slide', () => {
  it.each([
    ['the heading that it empties', `## ZQ\n\n${HIDE}\n\nText.`],
    ['its title and question', `## A\n\n<!-- slide: title ZQ -->\n<!-- slide: question ZQ? -->\n\n${HIDE}\n\nText.`],
    [
      'its own directives',
      `## A\n\nOne.\n\n<!-- slide: break ZQ -->\n\n${HIDE_ONLY}\n<!-- slide: this, title ZQ -->\n\nTwo.`,
    ],
    ['its notes and answers', `## A\n\n${HIDE}\n\nText.\n\n<!-- note: ZQ -->\n\n<!-- answer: ZQ -->`],
    ['the private text behind it', `## A\n\n${HIDE}\n\nText.\n\n## ZQ\n\n<!-- slide: skip -->\n\nZQ`],
    ['its footnotes', `## A\n\n${HIDE}\n\nText[^1].\n\n[^1]: ZQ[^2]\n\n[^2]: ZQ`],
    ['the section that it is merged with', `## ZQ\n\n<!-- slide: together -->\n\nZQ\n\n## ZQ2\n\n${HIDE_ONLY}\n\nZQ`],
  ])('includes %s', (_, section) => {
    const { outputs, text, warnings } = publish(`## First\n\nShown.\n\n${section}\n\n## Last\n\nAlso shown.`)

    expect(outputs).not.toMatch(/zq/i)
    expect(text).toMatch(/Shown\.[\s\S]*Also shown\./)
    expect(warnings).toEqual([])
  })

  it('includes what the deck config gives it', () => {
    const deckConfig = {
      article: 'a.md',
      output: 'slides.md',
      language: 'en',
      slides: { a: { ask: { en: 'ZQ?' } }, b: { ask: { en: 'ZQ?' } } },
    }
    const illustrations = new Map([['b', { markup: '<ZQ />' }]])
    const body = `## A\n\n${HIDE}\n\nOne.\n\n## B\n\n${HIDE_ONLY}\n\nTwo.\n\n<!-- slide: break -->\n\n- Shown\n- Too`
    const { text, outputs, warnings } = publish(body, { deckConfig, illustrations })

    expect(text).toContain('Shown')
    expect(outputs).not.toContain('ZQ')
    expect(warnings).toEqual([])
  })

  it('leaves its slide: text in the reading view, and off the other slides', () => {
    const { text, reading } = publish(
      `## First\n\n[One](#aside).\n\n## Aside\n\n${HIDE}\n\nZQ\n\n<!-- slide: text -->\n\nFor readers.`,
    )

    expect(text).not.toMatch(/ZQ|readers|aside/i)
    expect(reading).toMatch(/#aside.*Aside.*For readers/)
  })

  it('leaves a heading that has subsections, without a divider', () => {
    const chapter = (name: string, directive = '') =>
      `## ${name}\n\n${directive}\n\n### ${name}1\n\nText.\n\n### ${name}2\n\nText.`
    const { slides } = publish(`${chapter('A', HIDE_ONLY)}\n\n${chapter('B')}`)

    expect(slides.map(({ alias }) => alias)).toEqual(['cover', 'a1', 'a2', 'b', 'b1', 'b2', 'end'])
    expect(slides[1]!.section).toEqual(['A'])
  })
})

describe('the other sections', () => {
  it('keep their slides', () => {
    const lesson =
      '## Tying\n\nA bowline makes a loop.\n\n::: challenge\n## Tie one\n\nWhich end goes through?\n:::\n\n' +
      '::: keypoints\n- It does not slip.\n- It is easy to untie.\n:::'
    const describeSlides = (body: string) =>
      publish(body).slides.map(({ alias, layout, title }) => [alias, layout, title])

    expect(describeSlides(`${lesson}\n\n## Exam\n\n${HIDE}\n\nZQ`)).toEqual(describeSlides(lesson))
  })

  it('keep their URLs, and the deck its title', () => {
    const source = `## Knots\n\nOne.\n\n### Solution\n\n${HIDE}\n\nZQ\n\n### Solution\n\nTwo.\n\n## ZQ\n\n${HIDE}\n\nZQ`
    const { slides, title } = compile(source, { file: 'a.md', language: 'en' })

    expect(slides.map(({ alias }) => alias)).toEqual(['cover', 'knots', 'solution-1', 'end'])
    expect(title).toBe('Knots')
  })

  it('keep the text of a link to the hidden one', () => {
    const { text, warnings } = publish(`## A\n\nSee [the exam](#exam).\n\n## Exam\n\n${HIDE}\n\nZQ`)
    expect({ text, warnings }).toEqual({ text: expect.stringContaining('See the exam.'), warnings: [] })
  })

  it('keep the redirect of a heading above quizzes', () => {
    const quiz = (name: string) => `Which ${name}?\n\n- [x] Yes\n- [ ] No`
    const { text } = publish(`## Quiz\n\n${quiz('a')}\n\n${HIDE_ONLY}\n\n${quiz('ZQ')}\n\n${quiz('c')}`)
    expect(text).toContain('moved: { quiz: which-a }')
  })

  it('keep a footnote that they share with it', () => {
    const { outputs, text } = publish(`## ZQ\n\n${HIDE}\n\nZQ[^1]\n\n## B\n\nText[^1].\n\n[^1]: Ashley, 1944.`)

    expect(text).toContain('Ashley')
    expect(outputs).not.toMatch(/zq/i)
  })
})

describe('a block that takes several slides', () => {
  it('keeps the numbers and the directives of its other items', () => {
    const list = repeatLines(12, index => `1. Step ${index} is long enough to need the whole width of its slide`)
    const { text } = publish(`## A\n\n${HIDE_ONLY}\n<!-- slide: this 2, title The rest -->\n\n${list}`)

    expect(text).toMatch(/# The rest\s+7\. Step 7 /)
    expect(text).not.toContain('Step 6')
  })

  it('keeps its lead-in on its first slide', () => {
    const code = `~~~\n${repeatLines(40, index => `tie(${index})`)}\n~~~`
    const { slides } = publish(`## A\n\nRun this script:\n\n<!-- slide: this 2, hide only -->\n\n${code}`)
    expect(slides[1]!.body.map(({ type }) => type)).toEqual(['paragraph', 'code'])
  })

  it('keeps the other sentences of a line', () => {
    const paragraph = repeatLines(8, index => `Knot ${index} ${SENTENCE}`, ' ')
    const { outputs, text } = publish(`## A\n\n${HIDE_ONLY}\n\n> ${paragraph}`)

    expect(outputs).not.toContain('Knot 1')
    expect(text).toContain(`Knot 8 ${SENTENCE}`)
  })

  it('keeps the header and the other rows of a table on one line', () => {
    const table = `<table><tr><th>Name</th></tr>${repeatLines(16, index => `<tr><td>Row ${index}.</td></tr>`, '')}</table>`
    const { outputs, text } = publish(`## A\n\n${table}\n\n${HIDE_ONLY}`)

    expect(outputs).not.toContain('Row 1.')
    expect(text).toMatch(/Name[\s\S]*Row 16\./)
  })

  it('keeps the other lines of code', () => {
    const code = `\`\`\`js\n${repeatLines(40, index => `tie(${index})`)}\n\`\`\``
    const { outputs, text } = publish(`## A\n\n<!-- slide: this 2, hide only -->\n\n${code}`)

    expect(outputs).not.toContain('tie(20)')
    expect(text).toMatch(/tie\(1\)[\s\S]*tie\(40\)/)
  })

  it('is hidden whole if only some columns were', () => {
    const row = (create: (index: number) => string) => `| ${repeatLines(16, create, ' | ')} |`
    const table = [row(index => `Heading${index}`), row(() => '-'), row(index => `Value${index}`)].join('\n')

    expect(publish(`## A\n\n${HIDE_ONLY}\n\n${table}\n\n## B\n\nText.`).outputs).not.toMatch(/Heading|Value/)
  })
})

describe('the HTML below the directive', () => {
  const findImage = (url: string) => ({ url, width: 800, height: 500 })
  const IMAGES = '<div class="r-stack">\n<img src="ZQ1.png" alt="ZQ">\n<img src="ZQ2.png" alt="ZQ">\n</div>'
  const TABLE = `<table>\n${repeatLines(7, row => `<tr><td>ZQ ${row}</td><td>Rope</td></tr>`)}\n</table>`
  const publishSection = (section: string) =>
    publish(`## First\n\nShown.\n\n## Before\n\nText.\n\n${section}\n\n## Last\n\nAlso shown.`, { findImage })

  it.each([
    ['images', `## ZQ\n\n${HIDE_ONLY}\n\n${IMAGES}`],
    ['a table', `## ZQ\n\n${HIDE}\n${TABLE}`],
    ['several blocks', `## ZQ\n\n${HIDE}\n\n<div>\n\n<p>ZQ</p>\n\n<img src="ZQ.png">\n\n</div>`],
    ['a video', `## ZQ\n\n${HIDE}\n\n<video src="ZQ.mp4">\n</video>`],
    ['its notes', `## ZQ\n\n<!-- note: ZQ -->\n\n${HIDE}\n\n${IMAGES}\n\n<!-- note: ZQ -->`],
    ['the directive’s own line', `## ZQ\n\n${HIDE} <p>ZQ</p>`],
    ['the block around it', `## ZQ\n\n<div>\n${HIDE}\n<p>ZQ</p>\n</div>`],
    ['a later slide', `## A\n\n- One\n- Two\n\n---\n\n${HIDE_ONLY}\n\n${IMAGES}`],
    ['HTML above another slide', `## A\n\n${HIDE_ONLY}\n\n${TABLE}\n\n\`\`\`js\n${'tie()\n'.repeat(12)}\`\`\``],
  ])('is hidden: %s', (_, section) => {
    const { outputs, text, source } = publishSection(section)
    const { blocks } = readCitedArticle(source, { file: 'a.md', findImage })

    expect(outputs + JSON.stringify(blocks)).not.toMatch(/zq/i)
    expect(text).toMatch(/Shown\.[\s\S]*Also shown\./)
  })

  it.each([
    ['a break', '<!-- slide: break -->\n\n<p>Kept</p>'],
    ['a rule', '---\n\n<p>Kept</p>'],
    ['a heading', '<h2>Next</h2>\n\n<p>Kept</p>'],
  ])('ends at %s', (_, rest) => {
    const { outputs, text } = publishSection(`## A\n\n${HIDE_ONLY}\n\n${IMAGES}\n\n${rest}`)

    expect(outputs).not.toMatch(/zq/i)
    expect(text).toContain('Kept')
  })

  it('is named in the notice, with the slide that 0.9.0 hid', () => {
    const { notices, outputs } = publishSection(`## A\n\n${HIDE_ONLY}\n\n${IMAGES}`)

    expect(outputs).not.toContain('Before')
    expect(notices).toMatchObject([{ line: 17, message: expect.stringContaining('hides lines 11–22.') }])
  })
})

describe('the notice', () => {
  it('gives the lines to put in a range', () => {
    const { notices } = publish(
      `## A\n\nOne.\n\n## B\n\n${HIDE}\n\nTwo.\n\n<!-- note: Three,\nfour. -->\n\n## C\n\nFive.`,
    )

    expect(notices).toEqual([
      {
        code: 'ambiguous-hide',
        file: 'a.md',
        line: 13,
        message:
          'slide: this, hide hides lines 11–18. To choose the text yourself, remove the directive, and put the text ' +
          'between <!-- slide: hide start --> and <!-- slide: hide end -->',
      },
    ])
  })

  it.each([
    ['a grid table', '+----+\n| A  |\n+====+\n| ZQ |\n+----+\n| ZQ |\n+----+\n| ZQ |\n+----+'],
    ['details', '<details>\n<summary>ZQ</summary>\n\nZQ\n\n</details>'],
    ['an admonition', ':::tip ZQ\n\nZQ\n\n:::'],
    ['a definition', 'ZQ\n: ZQ'],
    ['a MyST figure', '```{figure} ZQ.png\n:alt: ZQ\n\nZQ\n```'],
  ])('gives a range that hides all of %s', (_, block) => {
    const findImage = (url: string) => ({ url, width: 800, height: 500 })
    const { source, notices } = publish(`## A\n\nShown.\n\n---\n\n${HIDE}\n\n${block}\n\n## B\n\nToo.`, { findImage })
    const [, first, last] = /lines (\d+)–(\d+)\./.exec(notices[0]!.message)!.map(Number)

    const lines = source.replace(HIDE, '').split('\n')
    lines.splice(last!, 0, '<!-- slide: hide end -->')
    lines.splice(first! - 1, 0, '<!-- slide: hide start -->')
    const { text, warnings } = compile(lines.join('\n'), { file: 'a.md', findImage })

    expect(text).toMatch(/Shown\.[\s\S]*Too\./)
    expect(text).not.toMatch(/ZQ|:::|details/)
    expect(warnings).toEqual([])
  })

  it.each([
    ['the title', `## Knots\n\n${HIDE}\n\nZQ\n\n## B\n\nText.`, 'hides line 5.'],
    ['text for readers', `# T\n\n## A\n\n${HIDE}\n\nZQ\n\n<!-- slide: text -->\n\nText.`, 'hides line 7.'],
    ['the rest of a block', `## A\n\n${HIDE_ONLY}\n\n~~~\n${'tie()\n'.repeat(40)}~~~`, 'hides a part of lines 5–46.'],
  ])('leaves out %s, which is public', (_, source, expected) => {
    expect(compile(source, { file: 'a.md', language: 'en' }).notices[0]!.message).toContain(expected)
  })

  it('has the lines of the file, in an adapted talk', () => {
    const base = { file: 'base.md', source: '# Base\n\n## One\n\nFirst.\n\n## Two\n\nSecond.\n' }
    const { notices, outputs } = publish(
      `## ZQ\n\n<!-- slide: after one -->\n\n${HIDE}\n\nZQ`,
      { base },
      'extends: kubernetes',
    )

    expect(notices).toMatchObject([{ line: 11, message: expect.stringContaining('lines 7–13.') }])
    expect(outputs).not.toMatch(/zq/i)
  })

  it('is a warning if the directive names no slide', () => {
    const { warnings } = publish('## A\n\n<!-- slide: this 2, hide only -->\n\nText.')
    expect(warnings).toMatchObject([{ code: 'directive-not-applied' }])
  })
})

describe('the answer', () => {
  const exercise = '```exercise\ngoal: ZQ\nsolved: [pod/a ready]\n```'
  const body = `## A\n\n${HIDE}\n\n{{#include part.md}}\n\n## B\n\n${HIDE}\n\n${exercise}\n\n## C\n\n![](a.png)`
  const findText = () => 'ZQ'

  it('applies to exercises and includes', () => {
    const { source, hiddenParts } = publish(body, { findText })
    const options = { file: 'a.md', findText, hiddenParts }

    expect(findPublicExercises(source, options)).toEqual([])
    expect(findPublicIncludes(source, options).included).toEqual([])
  })

  it('is reused for the same source only', () => {
    const { source, hiddenParts } = publish(body, { findText })
    const countReads = (text: string) => {
      const read = vi.fn(findText)
      expect(JSON.stringify(buildReadingView(text, { file: 'a.md', findText: read, hiddenParts }))).not.toContain('ZQ')
      return read.mock.calls.length
    }

    expect(countReads(source)).toBe(1)
    expect(countReads(source.replace('## A', 'New.\n\n## A'))).toBeGreaterThan(1)
  })

  it('is needed to publish anything', () => {
    const findFont = () => {
      throw new Error('broken')
    }
    expect(() => publish(body, { findText, findFont }, 'font: a.ttf')).toThrow(
      /can't tell what slide: this, hide hides/,
    )
  })

  it('isn’t sought for any other article', () => {
    const read = vi.fn(findText)
    expect(compile('## A\n\n{{#include part.md}}', { file: 'a.md', findText: read }).hiddenParts).toBeUndefined()
    expect(read).toHaveBeenCalledOnce()
  })
})

it('hides a whole slide of an outline, and a divider without its chapter', () => {
  const slides = `# Part\n\n${HIDE}\n\n## ZQ\n\nZQ\n\n- ZQ\n\n${HIDE_ONLY}\n\n### ZQ\n\nZQ\n\n## Shown\n\nText.`
  const options = { file: 'a.outline.md', language: 'en' }
  const outline = readOutline(`---\nsource: a.md\n---\n\n${slides}\n\n# Other\n\n## More\n\nText.`, options.file)!
  const deck = compileOutline(outline, readCitedArticle('# Knots\n\nText.', options), options)

  expect(deck.slides.map(({ alias }) => alias)).toEqual(['cover', 'shown', 'other', 'more', 'end'])
  expect(deck.text).not.toMatch(/zq/i)
})
