import { describe, expect, it } from 'vitest'
import { ArticleError, buildReadingView, collectAssetRequests, compile } from '../../../index.ts'
import { compileOutline, readCitedArticle, readOutline } from '../../../outline.ts'

const RANGE = '<!-- slide: hide start --> and <!-- slide: hide end -->'
const HIDE = '<!-- slide: this, hide -->'

function catchError(run: () => unknown): ArticleError {
  try {
    run()
  } catch (error) {
    if (error instanceof ArticleError) return error
    throw error
  }
  throw new Error('no error')
}

/** The body starts on line 8. */
function createArticle(body: string): string {
  return `---\nlang: en\n---\n# T\n\n## A\n\n${body}\n\n## B\n\nPublic.\n`
}

function compileBody(body: string, part = '') {
  return compile(createArticle(body), { file: 'a.md', findText: () => part })
}

describe('hide with this', () => {
  it.each([
    'this, hide',
    'this, hide only',
    'hide, this',
    'hide this',
    'hide only, this',
    'this hide',
    'this 2, hide',
    'THIS,Hide',
    '\nthis\nhide: true\n',
    'this, minutes 2, hide',
  ])('rejects %j', directive => {
    expect(catchError(() => compileBody(`<!--slide: ${directive}-->\n\nZQ`))).toMatchObject({
      file: 'a.md',
      line: 8,
      code: 'invalid-directive',
      message: expect.stringContaining(RANGE),
    })
  })

  it.each([
    ['a paragraph', `One.\nTwo.\nZQ ${HIDE}`],
    ['a list', `- One\n- Two\n- ZQ ${HIDE}`],
    ['a table', `| A |\n| - |\n| ZQ ${HIDE} |`],
    ['HTML', `<div>\nZQ\n${HIDE}\n</div>`],
    ['an admonition', `!!! note\n\n    ${HIDE}\n    ZQ`],
    ['a speaker note', `::: notes\nSay it.\n${HIDE}\n:::\n\nZQ`],
    ['a range that ends before its slide', `<!-- slide: hide start -->\n\n${HIDE}\n\n<!-- slide: hide end -->\n\nZQ`],
  ])('names its line in %s', (_, body) => {
    expect(catchError(() => compileBody(body))).toMatchObject({ line: 10, others: [] })
  })

  it.each(['part.md', 'part.md{7,7}'])('names the line of an included file: %s', address => {
    const part = `---\ntitle: P\n---\n\n${HIDE}\n\nZQ\n`
    expect(catchError(() => compileBody(`<!-- @include: ${address} -->`, part))).toMatchObject({
      file: 'a.md',
      line: 8,
      message: expect.stringMatching(/^in part\.md:5, slide: "this"/),
    })
  })

  it('reports every one of them', () => {
    const { others } = catchError(() => compileBody(`${HIDE}\n\nZQ\n\n${HIDE}\n\nZQ`))
    expect(others).toMatchObject([{ line: 12 }])
  })

  it.each([
    ['the reading view', (source: string) => buildReadingView(source, { file: 'a.md' })],
    ['the list of assets', (source: string) => collectAssetRequests(source, 'a.md')],
    ['an outline’s article', (source: string) => readCitedArticle(source, { file: 'a.md' })],
  ])('stops %s', (_, read) => {
    expect(catchError(() => read(createArticle(`${HIDE}\n\nZQ`))).line).toBe(8)
  })

  it('stops an outline', () => {
    const file = 'a.outline.md'
    const cited = readCitedArticle(createArticle('Text.'), { file: 'a.md' })
    const source = `---\nsource: a.md\n---\n# T\n\n## A\n<!-- from: "Text" -->\n${HIDE}\n\nZQ\n`
    expect(catchError(() => compileOutline(readOutline(source, file)!, cited, { file }))).toMatchObject({
      file,
      line: 8,
    })
  })

  it('accepts the range that replaces it', () => {
    const { text } = compileBody('<!-- slide: hide start -->\n\nZQ\n\n<!-- slide: hide end -->')
    expect(text).not.toContain('ZQ')
  })

  it('is text in code', () => {
    expect(compileBody(`Not \`${HIDE}\`.\n\n\`\`\`md\n${HIDE}\n\`\`\``).text).toContain('this, hide')
  })

  it.each(['<!-- slide: hide only -->', '<!-- slide: this -->\n<!-- slide: hide -->', '<!-- Slide: Hide this -->'])(
    'hides the section with %j',
    comment => {
      expect(compileBody(`ZQ\n\n${comment}\n\nZQ`).text).not.toContain('ZQ')
    },
  )
})

describe('a task block', () => {
  it.each([
    ['task', 'goal: Scale it\nsolution: ZQ'],
    ['Task', 'solved: ZQ'],
    ['{.task}', 'solution: ZQ'],
    ['task', '{ "goal": "Scale it", "solution": "ZQ" }'],
  ])('rejects %s with %j', (language, text) => {
    expect(catchError(() => compileBody(`\`\`\`${language}\n${text}\n\`\`\``))).toMatchObject({
      line: 8,
      code: 'invalid-exercise',
      message: expect.stringContaining('```exercise'),
    })
  })

  it('is ordinary code without the fields of an exercise', () => {
    const { text, warnings } = compileBody('```task\nbuild: make all\n```')
    expect(text).toContain('make all')
    expect(warnings).toEqual([])
  })
})

describe('an unknown directive', () => {
  it.each(['task typo, hide', 'task typo, SKIP', 'hide, task typo', 'skip, story a.story', 'task typo, captions'])(
    'is an error in %j',
    directive => {
      expect(catchError(() => compileBody(`<!-- slide: ${directive} -->\n\nZQ`))).toMatchObject({
        line: 8,
        message: expect.stringMatching(/^slide: unknown directive "(?:task.*"exercise|story.*"recording)"\?$/),
      })
    },
  )

  it('is a warning otherwise, and its comment stays private', () => {
    const { text, warnings } = compileBody('<!-- slide: task typo, note: ZQ -->\n\nText.')
    expect(warnings).toMatchObject([{ line: 8, code: 'invalid-directive' }])
    expect(text).not.toContain('ZQ')
  })
})

it('rejects each unknown ID in hide:, even if its URL redirects', () => {
  const source = '---\nextends: kubernetes\nhide:\n  - old\n  - storag\n---\n'
  const base = { source: '# Talk\n\n## Storage\n\nText.\n\n## Network\n\nText.\n', file: 'talk.md' }
  const deckConfig = {
    article: 'talk.md',
    language: 'en',
    output: 'slides.md',
    headmatter: { moved: { old: 'network' } },
  }

  expect(catchError(() => compile(source, { file: 'a.md', base, deckConfig }))).toMatchObject({
    file: 'a.md',
    line: 4,
    code: 'unknown-section',
    message: 'hide: no section has the ID "old". Did you mean "network"?',
    others: [{ line: 5, message: expect.stringContaining('Did you mean "storage"?') }],
  })
})
