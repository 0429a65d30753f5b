import type { Slide } from '../../src/model/slide.ts'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { collectAssetRequests } from '../../src/asset-requests.ts'
import { compile } from '../../src/compile.ts'
import { getIllustrationKey } from '../../src/model/illustration-types.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { SELECTABLE_LAYOUTS } from '../../src/model/selectable-layouts.ts'

function compileDeck(markdown: string) {
  return compile(markdown, { file: 'a.md' })
}

/** The slides between the cover and the end. */
function getSlides(markdown: string): Slide[] {
  return compileDeck(markdown).slides.slice(1, -1)
}

/** The notes of every slide, including the cover and the closing slide. */
function getRawNotes(markdown: string): string[] {
  return parseSync(compileDeck(markdown).text, 'slides.md').slides.map(({ note }) => note ?? '')
}

/** The notes without the timing line. */
function getNotes(markdown: string): string[] {
  return getRawNotes(markdown).map(note => note.replace(/^[\d.]+ min, .*\n*/, ''))
}

function getTitles(markdown: string): string[] {
  return getSlides(markdown).map(({ title }) => toPlainText(title))
}

function getWarnings(markdown: string): string[] {
  return compileDeck(markdown).warnings.map(({ line, message }) => `${line}: ${message}`)
}

describe('slide: this', () => {
  const createCodeLines = (word: string) => Array.from({ length: 12 }, (_, i) => `${word}(${i})`).join('\n')
  const article = (directive: string) =>
    `## A\n\n\`\`\`js\n${createCodeLines('one')}\n\`\`\`\n\n${directive}\n\n` +
    `\`\`\`js\n${createCodeLines('two')}\n\`\`\`\n\n## C\n\nthree`
  const getBodies = (markdown: string) => getSlides(markdown).map(({ body }) => toPlainText(body))

  it('targets only the slide that shows the following content', () => {
    const [before, all] = [getTitles(article('')), getBodies(article(''))]
    expect(all).toHaveLength(3)
    expect(getTitles(article('<!-- slide: this, title Mine -->'))).toEqual([before[0], 'Mine', 'C'])
    expect(getBodies(article('<!-- slide: this, title Mine -->'))).toEqual(all)
    expect(getBodies(article('<!-- slide: this, text -->'))).toEqual([all[0], all[2]])
    expect(getNotes(article('<!-- slide: this, text -->')).join()).toContain('two(3)')
    expect(getSlides(article('<!-- slide: this, question Why? -->')).map(({ config }) => config.ask?.en)).toEqual([
      undefined,
      'Why?',
      undefined,
    ])
  })

  it('targets continuation slides of a code block by number', () => {
    const code = (directive: string) =>
      `## A\n\n${directive}\n\n\`\`\`js\n` +
      `${Array.from({ length: 40 }, (_, i) => `f(${i})`).join('\n\n')}\n\`\`\`\n\n## B\n\nb`
    const all = getTitles(code(''))
    expect(all.length).toBeGreaterThan(3)
    expect(getTitles(code('<!-- slide: this 2, title Mine -->'))).toEqual(all.with(1, 'Mine'))
    expect(getTitles(code('<!-- slide: this 99, text -->'))).toEqual(all)
    expect(getWarnings(code('<!-- slide: this 99, text -->'))[0]).toContain('slide: this 99 matches no slide')
  })

  it('merges a slide with the next, or gives a notice if they do not fit', () => {
    expect(getTitles('## A\n\n<!-- slide: this, together -->\n\none\n\n## B\n\ntwo')).toEqual(['A'])

    const source = article('<!-- slide: this, together -->').replace(
      'three',
      `\`\`\`js\n${createCodeLines('three')}\n\`\`\``,
    )
    expect(compile(source, { file: 'a.md', language: 'en' })).toMatchObject({
      warnings: [],
      notices: [{ message: expect.stringContaining(`can't fit "C"`) }],
    })
  })

  it('rejects directives that apply to a whole section', () => {
    expect(getWarnings('## A\n\n<!-- slide: this, layout quote -->\n\none')).toEqual([
      `3: slide: "this" can't be used with layout, which applies up to the next heading or break. Remove "this"`,
    ])
  })
})

describe('a comment that begins with note:', () => {
  it('goes to the notes of its slide, while other comments are dropped', () => {
    const article =
      '# T\n\n<!-- note: Welcome. -->\n\n## A\n\n<!-- note: Breathe. -->\n\none\n\n' +
      '<!-- Remember: more -->\n\n## B\n\ntwo <!-- note: Ask **Ada**. --> three\n\n<!-- slides are nice -->'
    expect(getNotes(article)).toEqual(['Welcome.', 'Breathe.', 'Ask **Ada**.', ''])
    expect(compileDeck(article).text).not.toMatch(/Remember|nice/)
  })

  it('may hold paragraphs and lists', () => {
    expect(getNotes('## A\n\none\n\n<!-- note:\nFirst.\n\n- a\n- b\n-->')[1]).toBe('First.\n\n- a\n- b')
  })

  it('is escaped, so it cannot run a template or end the note', () => {
    const { text } = compileDeck('## A\n\none\n\n<!-- note: {{ x }} <script>alert(1)</script> <b>b</b> -->')
    expect(text).not.toContain('<script')
    expect(parseSync(text, 'slides.md').slides).toHaveLength(3)
  })

  it('preserves non-breaking spaces', () => {
    expect(getNotes('## A\n\n<!-- slide: question Qui\u202F? -->\n\none')[1]).toBe('Ask the audience: Qui\u202F?')
  })

  it('answers the question before it on the same line', () => {
    const article = '## A\n\n<!-- slide: question Who, if anybody, notices? -->\n<!-- note: Nobody. -->\n\none'
    expect(getNotes(article)[1]).toBe('Ask the audience: Who, if anybody, notices? Nobody.')
    expect(parseSync(compileDeck(article).text, 'slides.md').slides[1]!.frontmatter.ask).toBe(
      'Who, if anybody, notices?',
    )
  })
})

describe('a comment that begins with slide:', () => {
  it('splits a section, with an optional title', () => {
    expect(getTitles('## A\n\none\n\n<!-- slide: break -->\n\ntwo')).toEqual(['A', 'A'])
    expect(getTitles('## A\n\none\n\n<!-- slide: break What follows -->\n\ntwo\n\n## C\n\nthree')).toEqual([
      'A',
      'What follows',
      'C',
    ])
    expect(
      getTitles('## A\n\none\n\n<!-- slide: break What follows -->\n\nA sentence that could be a title. Another one.'),
    ).toEqual(['A', 'What follows'])
    expect(getTitles('## A\n\n- one\n- two\n\n<!-- slide: break -->\n\n- three\n- four')).toEqual(['A', 'A'])
  })

  it('applies minutes to the slide after a break', () => {
    expect(getRawNotes('## A\n\none\n\n<!-- slide: break, minutes 3 -->\n\ntwo')[2]).toMatch(
      /^3 min, until 3:41 of 4:11/,
    )
  })

  it('merges two sections with their content and notes', () => {
    const article =
      '## A\n\n- one\n- two\n\n<!-- slide: together -->\n<!-- note: First. -->\n\n' +
      '## B\n\n[three](#b)\n\n<!-- note: Then. -->\n\n## C\n\n[four](#b)'
    expect(getTitles(article)).toEqual(['A', 'C'])
    const [both] = getSlides(article)
    expect(toPlainText(both!.body)).toMatch(/one.*two[^\n\rB\u2028\u2029]*B.*three/)
    expect(getNotes(article)[1]).toBe('First.\n\nThen.')
    expect(compileDeck(article).text).toContain('[four](/a)')
  })

  it('gives a notice and keeps both slides if two sections do not fit on one', () => {
    const long = Array.from({ length: 8 }, (_, i) => `- item ${i}`).join('\n')
    expect(
      compile(`## A\n\n${long}\n\n<!-- slide: together -->\n\n## B\n\n${long}`, { file: 'a.md', language: 'en' }),
    ).toMatchObject({
      slides: [{}, { id: 'a' }, { id: 'b' }, {}],
      warnings: [],
      notices: [{ line: 12, message: expect.stringMatching(/^slide: together can't fit "B" on this slide\. Shorten/) }],
    })
    expect(getWarnings('## A\n\n<!-- slide: together -->\n\none')).toEqual([
      '3: slide: together needs another heading after this one. Remove the directive',
    ])
    expect(getTitles('## A\n\n<!-- slide: together -->\n\none')).toEqual(['A'])
  })

  it('selects key sentences, from its own line or inside a paragraph', () => {
    const getShownText = (markdown: string) => getSlides(markdown).map(({ body }) => toPlainText(body))
    expect(getShownText('## A\n\nFirst. <!-- slide: key -->The *second* matters. Third.\n\nMore.')).toEqual([
      'The second matters.',
    ])
    expect(getShownText('## A\n\nMore.\n\n<!-- slide: key -->\nFirst matters. Second.')).toEqual(['First matters.'])
    expect(getShownText('## A\n\n<!-- slide: key -->First `matters`. Second.\nThird.')).toEqual(['First matters.'])
    expect(getNotes('## A\n\nFirst. <!-- slide: key -->Second.')[1]).toBe('First. Second.')
    const key = '<!-- slide: key -->'
    expect(getShownText(`## A\n\n${key}One *runs*. Two. ${key}Three run. Four.`)).toEqual(['One runs. Three run.'])
    expect(getShownText(`## A\n\nOne. ${key}Two\nrun.\n${key}Three ${key}run.\nFour.`)).toEqual(['Two run. Three run.'])
    expect(getShownText(`## A\n\n${key}一つ目。二つ目。${key}三つ目。`)).toEqual(['一つ目。三つ目。'])
    const two = '<!-- slide: key -->One runs.\n\n<!-- slide: key -->Two run.'
    expect(getShownText(`## A\n\n${two}\n\nMore.\n\n- a\n- b`)).toEqual(['One runs.Two run.a b'])
  })

  it('sets the title, minutes, short flag and layout', () => {
    const [slide] = getSlides(
      '## A\n\n<!-- slide: minutes 2.5, short, layout quote -->\n<!-- slide: title Said, and done -->\n\none',
    )
    expect(slide).toMatchObject({ layout: 'quote', config: { minutes: 2.5, short: true } })
    expect(toPlainText(slide!.title)).toBe('Said, and done')
    expect(getSlides('## A\n\n<!-- slide: layout bullets -->\n\nOne. Two. Three.')[0]).toMatchObject({
      layout: 'bullets',
      body: [{ children: [{}, {}, {}] }],
    })
    expect(getSlides('## Who?\n\n<!-- slide: layout question -->\n\n- Ada\n- Bob')[0]).toMatchObject({
      layout: 'question',
    })
    // Without choices, only the question is shown: the following text would answer it.
    expect(getSlides('## Who?\n\n<!-- slide: layout question -->\n\nAda does.')).toMatchObject([
      { layout: 'question', body: [], notes: [{ type: 'paragraph' }] },
    ])
    expect(
      getSlides(
        `## Who?\n\n<!-- slide: layout question -->\n\n- Ada\n- ${'Somebody else who is not here today, '.repeat(3)}`,
      )[0],
    ).toMatchObject({ layout: 'long-list' })
    expect(getSlides('## A\n\n<!-- slide: layout statement -->\n\nOne.\n\n- a\n- b')[0]).toMatchObject({
      layout: 'statement',
    })
  })

  it('keeps content off the slides, up to the next heading or break', () => {
    const article =
      '## A\n\none\n\n<!-- slide: skip -->\n\ntwo\n\n```js\nthree\n' +
      '```\n\n## B\n\nfour\n\n## C\n<!-- slide: skip -->\nfive'
    expect(getTitles(article)).toEqual(['A', 'B'])
    expect(getNotes(article).slice(1, 3)).toEqual(['two\n\n<pre><code>three</code></pre>', '**C**\n\nfive'])
  })

  it('hides a heading with its text, directives and subsections', () => {
    const article =
      '## A\n\none\n\n## B\n\ntwo\n\n<!-- slide: hide -->\n<!-- note: three -->\n\nfour\n\n' +
      '### Sub\n\nfour\n\n## C\n\nfive'
    expect(getTitles(article)).toEqual(['A', 'C'])
    expect(compileDeck(article).text).not.toMatch(/^(?:two|three|four)$/m)
    expect(getWarnings('## A\n\none\n\n<!-- slide: hide -->\n\n## B\n\ntwo')).toEqual([
      '5: slide: hide is above a heading, so it hides the previous section: ' +
        'move it directly below the heading to hide',
    ])
    expect(compileDeck('<!-- slide: hide -->\none').warnings).toMatchObject([
      { line: 1, message: 'slide: hide has no heading above it: move it below the heading to hide' },
    ])
  })

  it('puts a list next to an image', () => {
    const findImage = () => ({ url: './images/x.png', width: 640, height: 400 })
    const compiled = compile('## A\n\n<!-- slide: picture beside -->\n\n- one\n- two\n\n![x](x.png)', {
      file: 'a.md',
      findImage,
    })
    expect(compiled.slides[1]).toMatchObject({
      layout: 'picture-text',
      body: [{ type: 'list' }],
      slots: [{ name: 'picture' }],
    })
  })

  it('requests a scene with its input', () => {
    const article = '## A\n\n<!-- slide: scene etcd-raft, input {"members": 5, names: [a, b]} -->\n\none'
    const {
      requests: [request],
    } = collectAssetRequests(article, 'a.md')
    expect(request).toMatchObject({ line: 3, config: { scene: 'etcd-raft', input: { members: 5, names: ['a', 'b'] } } })
    const illustrations = new Map([[request!.key, { markup: '<Scene name="etcd-raft" />' }]])
    expect(request!.key).toBe(getIllustrationKey({ scene: 'etcd-raft', input: { members: 5, names: ['a', 'b'] } }))
    expect(compile(article, { file: 'a.md', illustrations }).slides[1]).toMatchObject({
      layout: 'picture',
      slots: [{ markup: '<Scene name="etcd-raft" />' }],
    })
  })

  it('reveals list items per click, for one slide or the whole deck', () => {
    const lists = '## A\n\n- one\n- two\n- three\n\n## B\n\n1. one\n2. two'
    const getClicks = (article: string) => getSlides(article).map(({ props }) => props.itemClicks)
    expect(getClicks(lists)).toEqual([undefined, undefined])
    expect(getClicks(`${lists}\n\n<!-- slide: incremental -->`)).toEqual([undefined, 2])
    expect(getClicks(`---\nincremental: true\n---\n\n${lists}`)).toEqual([3, 2])
    expect(getClicks('## Who?\n\n<!-- slide: layout question, incremental -->\n\n- Ada\n- Bob')).toEqual([2])
    expect(getWarnings(`---\nincremental: 3\n---\n\n${lists}`)).toEqual([
      '2: front matter: incremental is left out: use true to reveal list items one click at a time',
    ])
    expect(getWarnings('## A\n\n<!-- slide: incremental -->\n\none')).toEqual([
      expect.stringMatching(/^\d: slide: incremental has no effect: there is no list to reveal here/),
    ])
  })

  it('reveals the items of a list beside an image', () => {
    const source = '# Title\n\n## A\n\n<!-- slide: incremental -->\n\n- one\n- two\n\n![Pond](a.png)'
    const { slides, warnings } = compile(source, { file: 'a.md', findImage: url => ({ url, width: 640, height: 480 }) })
    expect(slides[1]).toMatchObject({ layout: 'picture-text', props: { itemClicks: 2 } })
    expect(warnings).toEqual([])
  })

  it('doesn’t say that there is no list if the layout can’t reveal it', () => {
    const column = '::: column\n\n- a\n- b\n\n:::\n\n'
    expect(getWarnings(`## A\n\n<!-- slide: incremental -->\n\n:::: columns\n\n${column}${column}::::`)).toEqual([
      expect.stringContaining('this layout shows its list all at once'),
    ])
  })

  it('applies to the closing slide after end', () => {
    const article = '## A\n\none\n\n<!-- slide: end Your turn -->\n<!-- note: Wait. -->'
    expect(toPlainText(compileDeck(article).slides.at(-1)!.title)).toBe('Your turn')
    expect(getNotes(article).at(-1)).toBe('Wait.')
  })

  it.each([
    ['a paragraph', 'one'],
    ['an exercise', '```exercise\ngoal: Get it.\nsolved:\n- 3 pods -l app=shop ready\n```'],
    ['a quiz', '1. Which one?\n   - [ ] This\n   - [x] That'],
  ])('shows the text after end on the closing slide, after %s', (_, before) => {
    const { slides } = compileDeck(`## A\n\n${before}\n\n<!-- slide: end Your turn -->\n\nThank you.`)
    const withoutText = compileDeck(`## A\n\n${before}\n\n<!-- slide: end Your turn -->`).slides
    expect(slides.map(({ alias }) => alias)).toEqual(withoutText.map(({ alias }) => alias))
    expect(slides.at(-1)!.body.map(block => toPlainText(block))).toEqual(['Thank you.'])
  })

  it('keeps long, skipped and private text after end off the closing slide', () => {
    const long = 'It goes on. '.repeat(40).trim()
    for (const text of [long, '<!-- slide: text -->\n\nAside.', '<!-- note: Aside. -->']) {
      const article = `## A\n\none\n\n<!-- slide: end -->\n\nThanks.\n\n${text}`
      const { body, notes } = compileDeck(article).slides.at(-1)!
      expect(body.map(block => toPlainText(block))).toEqual(['Thanks.'])
      expect(toPlainText(notes)).toBe(text === long ? long : 'Aside.')
    }
  })

  it('puts later sections in an untimed appendix', () => {
    const { slides, minutes, text } = compile(
      '## A\n<!-- slide: minutes 3 -->\none\n\n<!-- slide: end Your turn -->\n' +
        '<!-- note: Wait. -->\n\n## B\n<!-- slide: minutes 5 -->\ntwo',
      { file: 'a.md' },
    )
    expect(slides.map(({ alias }) => alias)).toEqual(['cover', 'a', 'end', 'b'])
    expect(minutes).toBe(4)
    expect([...text.matchAll(/^\d+ (?:min|s)\b.*/gm)].map(([time]) => time)).toEqual([
      '30 s, the timer starts at 0:30 on your first click',
      '3 min, until 3:30 of 4:01',
      '31 s, until 4:01 of 4:01',
      '5 min, if somebody asks',
    ])
  })

  it.each([
    ['minuts 2', 'slide: unknown directive "minuts". Did you mean "minutes"?'],
    ['minutes 0', 'slide: minutes needs a number above 0 and up to 600, such as minutes 2'],
    ['minutes two', 'slide: minutes needs a number after it, such as minutes 2'],
    ['layout diagonal', `slide: layout can't be diagonal: it must be one of ${SELECTABLE_LAYOUTS.join(', ')}`],
    ['question', 'slide: question needs text after it'],
    ['input {a: 1}', 'slide: input needs a scene. Add scene NAME before it'],
    ['scene x, input 3', 'slide: input needs an object in braces after it, such as input {members: 5}'],
  ])('%s: warns with the line and a fix, and still shows the slide', (directive, message) => {
    const article = `## A\n\none\n\n<!-- slide: ${directive} -->`
    expect(getWarnings(article)).toEqual([`5: ${message}`])
    expect(getTitles(article)).toEqual(['A'])
  })

  it('is literal text inside code', () => {
    const article = '## A\n\n```html\n<!-- slide: break -->x\n```\n\n`<!-- slide: break -->`'
    expect(getTitles(article)).toEqual(['A'])
    expect(compileDeck(article).text).toContain('```html\n<!-- slide: break -->x\n```')
  })
})

describe('slidev syntax', () => {
  it('starts a slide at a separator or at slide frontmatter', () => {
    expect(getSlides('## A\n\none\n\n---\n\ntwo\n\n---\nlayout: quote\n---\n\nthree\n\n***\n\nfour')).toMatchObject([
      { layout: 'statement' },
      { layout: 'statement' },
      { layout: 'quote' },
    ])
    expect(getTitles('## A\n\n---\n\none\n\n---\n\n## B\n\ntwo')).toEqual(['A', 'B'])
  })

  it('warns about unsupported keys', () => {
    expect(getWarnings('---\ntheme: seriph\n---\n\n## A\n\none')).toEqual([
      '2: front matter: theme has no effect: use paper, night or journal',
    ])
    expect(getWarnings('## A\n\none\n\n---\nclicks: 3\n---\n\ntwo')[0]).toMatch(
      /^6: slide: unknown directive "clicks"\./,
    )
  })
})

describe('a fence that is never closed', () => {
  it('is reported with its line', () => {
    expect(getWarnings('---\nlang: en\n---\n\n## A\n\n```js\nx\n')).toEqual([
      '7: unclosed code block. Add ``` on a line after it',
    ])
    expect(getWarnings('## A\n\n- one\n\n  ```js\n  x\n  ```\n\n> ~~~\n> y\n> ~~~')).toEqual([])
  })
})

describe('a target duration', () => {
  const article = Array.from(
    { length: 12 },
    (_, i) => `## Part ${i}\n\nWords ${i}.\n\n### More ${i}\n\nDetail ${i}.`,
  ).join('\n\n')

  it('is met by moving subsections into the notes of the previous slide', () => {
    const { slides, minutes } = compile(article, { file: 'a.md', minutes: 4 })
    expect(minutes).toBe(4)
    expect(slides.some(({ title }) => toPlainText(title).startsWith('More'))).toBe(false)
    const allText = toPlainText(slides.flatMap(({ body, notes }) => [...body, ...notes]))
    for (let i = 0; i < 12; i++) expect(allText).toContain(`Detail ${i}.`)
  })

  it('keeps slides that have directives', () => {
    const marked = article.replace('Detail 7.', 'Detail 7. <!-- slide: minutes 2 -->')
    expect(compile(marked, { file: 'a.md', minutes: 4 }).slides.map(({ title }) => toPlainText(title))).toContain(
      'More 7',
    )
  })
})
