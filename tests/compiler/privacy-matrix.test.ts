// @module-tag slow
/** Every privacy marker × every block × everything the compiler hands to an output. */
import type { Deck } from '#compiler'
import type { CitedArticleOptions } from '#compiler/outline'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView, collectAssetRequests, compile, findPublicExercises } from '#compiler'
import {
  compileOutline,
  createOutlinePrompt,
  createStarterOutline,
  readCitedArticle,
  readOutline,
} from '#compiler/outline'
import { isDrawingFile } from '#compiler/photos'
import {
  BLOCK_MARKERS,
  BLOCKS,
  createArticle,
  fill,
  INCLUDES,
  INLINE_MARKERS,
} from '../../packages/compiler/test/helpers/private-content.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { resolveDrawing } from '../../packages/diagrams/src/drawings/resolve-drawing.ts'
import { buildLesson } from '../../packages/editor/src/worker/lesson.ts'

/** The slides as a site without `--notes` has them: with only the public lines of their notes. */
function readPublishedSlides({ text }: Deck): unknown[] {
  return parseSync(text, 'slides.md').slides.map(({ frontmatter, content, note = '' }) => {
    const ranges = (frontmatter.articleNotes ?? []) as [number, number][]
    return [frontmatter, content, ranges.map(([first, last]) => note.split('\n').slice(first - 1, last))]
  })
}

/** Cites everything, and has mistakes whose messages suggest text of the article. It has no private word itself. */
const OUTLINE = `---
source: ponds.md
---

## All
<!-- from: "Publicbefore" .. "Publicafter" -->

1 or 2

## Mistakes
<!-- from: "is a sentence is another pond", "is first is second pond", "title", "is" -->

Text.

## Uncovered
<!-- from: "Publicafter" -->

It "is quoted"
`

function createImage(url: string) {
  const svg = `<svg viewBox="0 0 868 330"><text class="blue" x="400" y="99">${url}</text></svg>`
  const drawing = isDrawingFile(url) ? resolveDrawing(svg, { file: url, hash: () => url }) : undefined
  return drawing?.image ?? { url, width: 400, height: 300 }
}

/** What an outline makes of the article. Its presenter gets no private notes of the article either. */
function renderOutline(source: string, options: CitedArticleOptions) {
  const cited = readCitedArticle(source, { ...options, findPrivateImage: createImage })
  const { text, citations, warnings, notices } = compileOutline(readOutline(OUTLINE, 'ponds.outline.md')!, cited, {
    file: 'ponds.outline.md',
  })
  return {
    prompt: createOutlinePrompt(cited, 'ponds.md'),
    starter: createStarterOutline(source, cited, 'ponds.md', options),
    outline: JSON.stringify([text, citations, warnings, notices]),
  }
}

function render(source: string, includes: Record<string, string> = {}) {
  const images: string[] = []
  const findImage = (url: string) => {
    images.push(url)
    return createImage(url)
  }
  const findText = (address: string) => ({ ...INCLUDES, ...includes })[address]
  const requests = collectAssetRequests(source, 'ponds.md', findText)
  const diagrams = new Map(
    requests.diagrams.map(({ source }) => [source, [{ name: 'diagram', width: 400, height: 300, title: source }]]),
  )
  const options = { file: 'ponds.md', language: 'en', findImage, findText, diagrams }
  const deck = compile(source, options)
  const texts = {
    slides: JSON.stringify(readPublishedSlides(deck)),
    readingView: JSON.stringify(buildReadingView(source, options)),
    lesson: JSON.stringify(buildLesson(deck)),
    ...renderOutline(source, options),
  }
  const exercises = JSON.stringify(findPublicExercises(source, { file: 'ponds.md', findText }))
  // A time limit leaves out more.
  const omitted = JSON.stringify([deck.omitted, compile(source, { ...options, minutes: 1 }).omitted])
  return { deck, texts, exercises, omitted, assets: JSON.stringify([images, requests]) }
}

function findLeaks(outputs: Record<string, string>): string[] {
  return Object.keys(outputs).filter(name => /zq/i.test(outputs[name]!))
}

function expectNoLeaks({ texts, exercises, assets, omitted }: ReturnType<typeof render>, source: string): void {
  expect.soft(findLeaks({ ...texts, exercises, assets, omitted }), source).toEqual([])
  for (const text of Object.values(texts)) expect.soft(text, source).toMatch(/Publicbefore[\s\S]*Publicafter/)
}

function expectPrivate(source: string, includes?: Record<string, string>): Deck {
  const outputs = render(source, includes)
  expectNoLeaks(outputs, source)
  return outputs.deck
}

const indent = (text: string, prefix: string) => text.replaceAll(/^/gm, prefix)

describe.each(Object.entries(BLOCK_MARKERS))('%s', (marker, { template, isNote = false }) => {
  const row = Object.keys(BLOCK_MARKERS).indexOf(marker)

  it('keeps every kind of block out of every output', () => {
    for (const [name, block] of sampleCases(Object.entries(BLOCKS), row)) {
      const source = createArticle(fill(template, fill(block, 'ZQ')))
      const deck = expectPrivate(source)
      if (!isNote || name === 'paragraph') expect.soft(deck.text.includes('ZQ'), source).toBe(isNote)
    }
  })

  it('publishes no download that only it links to', () => {
    const published: string[] = []
    const findDownload = (url: string, isPublic: boolean) => void (isPublic && published.push(url))
    const body = createArticle(fill(template, 'Get [it](ZQ.yaml).'))
    const source = `---\ndownloads: [ZQ.yaml, lab.yaml]\n---\n\n${body}\nGet [the lab](lab.yaml).\n`
    const { links } = compile(source, { file: 'ponds.md', language: 'en', findDownload })
    expect(new Set([...published, ...links])).toEqual(new Set(['lab.yaml']))
  })
})

describe.each(Object.entries(BLOCK_MARKERS))('%s', (_, { template }) => {
  it('works with CRLF line endings and in an included file', () => {
    const fragment = fill(template, 'ZQ is private.')
    const source = createArticle(fragment)
    const { blocks } = expectPrivate(source.replaceAll('\n', '\r\n'))
    expect(blocks.at(-1)?.line).toBe(source.split('\n').indexOf('Publicafter is shown.') + 1)
    const part = `Text.\n\n${fragment}\n`.replaceAll('\n', '\r\n')
    expectPrivate(createArticle('{{#include part.md}}'), { 'part.md': part })
  })

  it('is text inside a code block', () => {
    const code = fill(template, 'Literal')
    const { deck } = render(createArticle(`\`\`\`\`text\n${code}\n\`\`\`\``))
    expect(deck.publicBlocks.map(({ block }) => block)).toContainEqual(expect.objectContaining({ value: code }))
  })
})

const nestable = Object.entries(BLOCK_MARKERS).filter(([, { template }]) => !/^(?:##|---)/.test(template))

it.each(sampleCases(nestable, 1))('%s works in a list, a quote and an admonition', (_, { template }) => {
  const fragment = fill(template, 'ZQ is private.\n\nZQ is too.')
  expectPrivate(createArticle(`- Item\n\n${indent(fragment, '  ')}`))
  expectPrivate(createArticle(`> Quote\n>\n${indent(fragment, '> ')}`))
  expectPrivate(createArticle(`!!! note\n\n${indent(fragment, '    ')}`))
})

const INLINE_PLACES = [
  'Left X right.',
  'X Left right.',
  '### Left X right\n\nText.',
  '- Left X right\n- X\n- Last',
  '> Left X right.',
  '| A | B |\n| - | - |\n| Left X | right |',
  'Text.[^1]\n\n[^1]: Left X right.',
  '![Left X right](pond.png)',
  '[Left X right](https://example.org)',
  '<p>Left X right</p>',
  '!!! note\n\n    Left X right.',
]

describe.each(INLINE_MARKERS)('%s', marker => {
  it('is removed wherever it appears, and the text around it stays', () => {
    for (const place of sampleCases(INLINE_PLACES, INLINE_MARKERS.indexOf(marker))) {
      const source = createArticle(fill(place, marker))
      const outputs = render(source)
      expectNoLeaks(outputs, source)
      expect.soft(outputs.texts.readingView, source).toMatch(/Left[\s\S]*right/)
    }
  })
})

const NESTED_COMMENTS = [
  '%% ZQ %%',
  '{>> ZQ <<}',
  '<span hidden>ZQ</span>',
  '\\iffalse ZQ \\fi',
  '\n[//]: # (ZQ)\n',
  '\n\n[todo]: # (ZQ)\n\n',
  '\n\n[//]: # (ZQ\nZQ)\n\n',
  '\n\n[//]: #(ZQ)\n\n',
  '\n\n[todo]: <> (ZQ)\n\n',
]

it.each(NESTED_COMMENTS)('%j is removed from an answer, a credit and a speaker note', comment => {
  for (const directive of ['answer:', 'slide: credit', 'note:']) {
    const source = createArticle(`Why?\n\n<!-- ${directive} Left ${comment} right. -->`)
    const outputs = render(source)
    expectNoLeaks(outputs, source)
    expect(outputs.deck.text, source).toMatch(/Left\s+right/)
    expect(outputs.deck.text, source).not.toContain('ZQ')
  }
})

describe.each(sampleCases(INLINE_MARKERS))('%s', marker => {
  it('is text inside inline code', () => {
    expect(render(createArticle(`Write \`\` ${marker} \`\` here.`)).texts.readingView).toContain('ZQ')
  })
})

it.each([
  '```{r setup, include=FALSE}\nZQ\n```',
  '```{r, echo = F}\nZQ\n```',
  '```{python}\n#| include: false\nZQ\n```',
  '```{python}\n#| tags: [remove-cell]\nZQ\n```',
  '```{mermaid}\n%%| include: false\ngraph LR\n  ZQ --> B\n```',
  '- Item\n\n  ```{r, include=FALSE}\n  ZQ\n  ```',
  '> Quote\n>\n> ```{r, include=FALSE}\n> ZQ\n> ```',
  '```{r, include=FALSE}\nknitr::opts_chunk$set(echo = FALSE)\n```\n\n```{r}\nZQ\n```',
  '```{code-cell} python\n:tags: [remove-input]\nZQ\n```',
  '```{code-cell} python\n:tags: [hide-cell]\nZQ\n```',
  '```{python}\n#| tags: [hide-input]\nZQ\n```',
  '```{solution} one\n:hidden:\n\nZQ\n```',
  '```{.python .hidden}\nZQ\n```',
  '```{comment}\nZQ\n```',
  '```{note}\nText %% ZQ %% here.\n```',
  'ZQ paragraph\n{: .hidden}',
  '![ZQ](ZQ.png){.hidden}',
  'Text\n[//]: # (ZQ)',
  '<!--\n=== "Tab"\n\n    ZQ\n\n{{< tabs >}}\n{{< tab "ZQ" >}}\nZQ\n{{< /tab >}}\n{{< /tabs >}}\n\nZQ\n-->',
  '> **Speaker notes:** ZQ\n> ZQ\n>\n> ZQ',
  '<ul>\n<li hidden>ZQ\n<li>Shown\n</ul>',
  'Cheap is $$.\n\n## Exam\n\n<!-- slide: hide -->\n\nZQ one.\n\n$$x$$\n\nZQ two.',
  'Cheap is $$.\n\n<!-- slide: skip -->\n\nZQ is $$x$$, and ZQ.',
  'A stray %% ZQ ` ZQ %% and `code`.',
  `%% ${'ZQ is long. '.repeat(600)}%%`,
  'Shown. <!-- slide: skip --> ZQ is not.',
  '<!-- slide: skip --> ZQ is not shown.',
  'Is it so?\n\n- a) yes\n- b) no\n\n<!-- slide: skip -->\n\nAnswer: ZQ',
  '<!-- slide: skip -->\n\nZQ?\n\n<!-- answer: ZQ -->',
  'Why?\n\n<!-- answer: Because. %% ZQ %% -->',
  '<h2>ZQ</h2>\n\n<!-- slide: hide -->\n\nZQ',
  '---\nexclude: true\n\nZQ\n\n---',
])('keeps private: %j', fragment => {
  expectPrivate(createArticle(fragment))
})

it.each(['paragraph', 'list', 'table', 'code', 'quiz', 'exercise', 'footnote', 'drawing'] as const)(
  'a hidden range keeps a slide with a %s out of every output',
  name => {
    const block = fill(BLOCKS[name], 'ZQ')
    const fragment = `<!-- slide: break -->\n\n<!-- slide: hide start -->\n${block}\n\n<!-- answer: ZQ -->\n\n<!-- slide: hide end -->`
    const { deck, texts, exercises, omitted } = render(createArticle(fragment))
    expect(findLeaks({ ...texts, exercises, omitted, deck: deck.text })).toEqual([])
  },
)

describe('a hidden section', () => {
  const marker = '<!-- slide: hide -->'

  it.each(['', 'ZQ leads in.\n\n'])('hides all of an included file: %j', lead => {
    const long = `# ZQ\n\n${'- ZQ item\n'.repeat(30)}\n## ZQ next\n\nZQ ends.\n`
    const { deck, texts, omitted } = render(createArticle(`## Test\n\n${marker}\n\n${lead}{{#include a.md}}`), {
      'a.md': long,
    })
    expect(findLeaks({ ...texts, omitted, deck: deck.text })).toEqual([])
    expect(deck.text).toMatch(/Publicbefore[\s\S]*Publicafter/)
  })

  it.each([
    '```yaml title="my app.yaml"\na: ZQ\n```',
    '- Item\n\n  ```yaml title="my app.yaml"\n  a: ZQ\n  ```',
    '{{#include manifest.md}}',
  ])('keeps a scene from publishing %j', block => {
    const source = createArticle(
      `## Answer\n\n${marker}\n\n${block}\n\n## Demo\n\n\`\`\`scene\nkubectl apply -f 'my app.yaml'\n\`\`\``,
    )
    const { deck, texts } = render(source, { 'manifest.md': '```yaml title="my app.yaml"\na: ZQ\n```' })
    expect(findLeaks({ ...texts, deck: deck.text, input: JSON.stringify(deck.slides) })).toEqual([])
  })
})

it('ends a hidden section of an included file at the next file’s heading', () => {
  const files = { 'a.md': '## A\n\nOne.\n\n## ZQ\n\n<!-- slide: hide -->\n\nZQ', 'b.md': '## B\n\nKept.' }
  expect(expectPrivate(createArticle('{{#include a.md}}\n\n{{#include b.md}}'), files).text).toContain('Kept')
})

it.each([
  '<!-- markdownlint-disable -->\n---\ntitle: Ponds\nreviewer: ZQ\n---',
  `<!--\n${'Licence text.\n'.repeat(70)}-->\n\n---\n# ZQ\nreviewer: ZQ\n\nreaders:\n- ZQ\n---`,
  '%% Draft %%\n{/* Two */}\n+++\nreviewer = "ZQ"\n+++',
  '[//]: # (Generated)\n\n---\nreviewer: ZQ\n...',
  '<!-- Licence -->\n---\nexecute:\n  echo: false\n---\n\n```{r}\nZQ\n```',
  '<!-- Licence -->\n---\nhide: true\n---\n\nZQ\n\n---',
])('reads front matter after a comment: %#', header => {
  expect(expectPrivate(`${header}\n\n${createArticle('Text.')}`).warnings).toEqual([])
})

it('follows `execute: echo: false` in the frontmatter, unless a chunk overrides it', () => {
  const chunks = '```{r}\nZQ\n```\n\n```{r, echo=TRUE}\nshown()\n```'
  const source = `---\nexecute:\n  echo: false\n---\n\n${createArticle(chunks)}`
  expect(JSON.stringify(expectPrivate(source).publicBlocks)).toContain('shown()')
})

it.each([
  '#+TITLE: Ponds\n\n* Frogs\nPublicbefore. @@comment:ZQ@@\n#+BEGIN_COMMENT\nZQ\n#+END_COMMENT\n' +
    '* ZQ :noexport:\n** ZQ\nZQ\n* Toads\nPublicafter.',
  '= Ponds\n\n== Frogs\n\nPublicbefore.\n\n////\nZQ\n////\n\n== Toads\n\nPublicafter.',
])('removes the comments of Org and AsciiDoc: %#', source => {
  expectPrivate(source)
})

it.each(['<div hidden>', '::: {.content-hidden}', '%%', '{>>'])('an unclosed %s ends at a heading', marker => {
  const { warnings } = expectPrivate(createArticle(`${marker}\nZQ\n\nZQ`))
  expect(warnings).toMatchObject([{ line: 7, message: expect.stringContaining('is never closed') }])
})

it.each([
  '<span aria-hidden="true" title="a hidden gem">Kept</span>',
  '<div class="hidden md:block">Kept</div>',
  '<div style="overflow: hidden">Kept</div>',
  '::: tip The hidden layer\nKept\n:::',
  '::: {.content-hidden when-format="docx"}\nKept\n:::',
  'Enter <your hidden token> here. Kept',
  'It is 100%% Kept and 50%% not.',
  '$x^{--}$ Kept $y^{--}$',
  '{% highlight html %}\n<p hidden>Kept</p>\n{% endhighlight %}',
  '<pre>a %% Kept %% b</pre>',
  '=== "HTML"\n\n    ```html\n    <p hidden>Kept</p>\n    ```',
  '> Speaker notes: Private.\n\nKept',
  'Code:\n\n    <p hidden>Kept</p>',
])('keeps public: %j', fragment => {
  expect(render(createArticle(fragment)).texts.readingView).toContain('Kept')
})

it('keeps paragraphs, HTML tables and line numbers intact around removed content', () => {
  const table = '<table>\n<tr><th>A</th></tr>\n<tr hidden><td>ZQ</td></tr>\n<tr><td>B</td></tr>\n</table>'
  const paragraph = 'One {>> a\n\nb\nc <<} two %% d %%, three.'
  const { deck, texts } = render(`## Frogs\n\n${paragraph}\n\n${table}\n\n## Toads\n\nFour.`)
  expect(texts.readingView).toContain('<p>One two, three.</p>')
  expect(deck.publicBlocks.map(({ block, first }) => [block.type, first])).toEqual([
    ['heading', 1],
    ['paragraph', 3],
    ['table', 8],
    ['heading', 14],
    ['paragraph', 16],
  ])
})

describe('markers as people type them', () => {
  it.each([
    '<!-- slide : hide -->',
    '<!-- SLIDE: HIDE -->',
    '<!-- slides: hide -->',
    '<!-- slide hide -->',
    '<!-- slide: hidden -->',
    '<!--- slide: hide --->',
    '<!– slide: hide –>',
    '<!— slide: hide →',
    '<!-- slide: skip this -->',
  ])('%s keeps a section private', marker => {
    expectPrivate(createArticle(`## Test\n\n${marker}\n\nZQ is the answer.`))
  })

  it.each([
    '<!-- note: egg --> ZQ --> ZQ -->',
    '- Eggs\n- **Speaker notes:** ZQ\nZQ too\n  - ZQ nested\n- Spawn',
    '[Frog](https://example.org "Pond <!-- ZQ -->")',
    '<!-- slide: title Spawn %% ZQ %% -->',
    '<!-- slide: question Why? {>> ZQ <<} -->',
  ])('%j has no effect on the public text around it', fragment => {
    const { text } = expectPrivate(createArticle(fragment))
    if (fragment.includes('Spawn')) expect(text).toContain('Spawn')
  })

  it('removes comments from front matter values', () => {
    const frontmatter = '---\ntitle: Ponds %% ZQ %%\ndescription: Life {>> ZQ <<}\nauthor: Jo {--ZQ--}\n---\n\n'
    expect(expectPrivate(frontmatter + createArticle('Text.')).title).toBe('Ponds')
  })

  it.each([
    '<!-- Slide: hidden costs -->\n\nShown.',
    '```html\n<!-- Slide: Hide -->\n```\n\nShown.',
    '<!-- note: One. -->\nShown, then an arrow -->',
  ])('leaves %j public', fragment => {
    expect(render(createArticle(fragment)).texts.readingView).toContain('Shown')
  })
})

it.each(Object.entries(BLOCK_MARKERS))('%s works in an outline too', (_, { template }) => {
  const slide = (word: string) => `## Slide\n<!-- from: "${word}" -->\n\nText.`
  const text = `---\nsource: ponds.md\npublishSource: true\n---\n\n${slide('Publicbefore')}\n\n${fill(template, 'ZQ is private.')}\n\n${slide('Publicafter')}`
  const cited = readCitedArticle(createArticle('Text.'), { file: 'ponds.md' })
  const deck = compileOutline(readOutline(text, 'ponds.outline.md')!, cited, { file: 'ponds.outline.md' })
  expect(JSON.stringify(readPublishedSlides(deck))).toMatch(/^(?!.*ZQ).*Publicbefore.*Publicafter/)
})

describe.each(['', 'density: reading', 'density: slides'])('captions that no picture takes, with "%s"', meta => {
  const list = '<!-- slide: captions -->\n\n- Look closely\n  - ZQ1\n- Look again\n  1. ZQ2'

  it.each([
    ['the heading', ''],
    ['a photo', '![Pond](pond.png)'],
    ['a pause', '![Pond](pond.drawing.svg)\n\n<!-- slide: pause -->'],
    ['other captions', `![Pond](pond.drawing.svg)\n\n${list}`],
    ['a quiz', '- [ ] No\n- [x] Yes'],
    ['a subsection without a slide', 'Text.\n\n### Depth\n\n<!-- slide: text -->\n\nMore.'],
    ['a section without a slide', 'Text.\n\n## Depth\n\n<!-- slide: text -->\n\nMore.'],
    ['the end', 'Text.\n\n<!-- slide: end -->'],
  ])('keep their cues private below %s', (_, above) => {
    const source = `---\ntitle: Ponds\n${meta}\n---\n\n## Water\n\n${above}\n\n${list}\n`
    const options = { file: 'ponds.md', findImage: createImage }
    const deck = compile(source, options)
    const published = JSON.stringify([readPublishedSlides(deck), buildReadingView(source, options)])

    expect(published).toContain('Look again')
    expect(published).not.toContain('ZQ')
    expect(deck.text).toMatch(/ZQ1.*ZQ2/s)
  })
})
