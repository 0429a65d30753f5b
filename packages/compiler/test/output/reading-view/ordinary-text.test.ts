import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { listShownText } from '../../helpers/commonmark-text.ts'
import { findLostText, getReadingText } from '../../helpers/find-lost-text.ts'
import { punctuatedArticle } from '../../helpers/punctuated-prose.ts'
import { scaleRuns } from '../../sweep.ts'

const TABLE = '| a |\n| - |\n| b |'
/** A marker that is all of a code span neither opens nor closes it. */
const RE_COMMENT = /(?<!`)%%[\s\S]*?(?:(?<!`)%%|%%(?!`))/

function listSilentLosses(source: string): string[] {
  const silent = findLostText(source, 'a.md').filter(({ reportedAs }) => reportedAs === undefined)

  // A comment can join two blocks, which changes what follows it. That must then read as it does without the comment.
  const comment = RE_COMMENT.exec(source)
  if (comment?.[0].includes('\n') && silent.length > 0) {
    const lastLine = source.slice(0, comment.index + comment[0].length).split('\n').length
    const uncommented = source.replace(RE_COMMENT, '')
    const isSame = getReadingText(uncommented, 'a.md') === getReadingText(source, 'a.md')
    if (isSame && silent.every(({ line }) => line >= lastLine)) return listSilentLosses(uncommented)
  }

  return silent.map(({ line, text }) => `${line}: ${text}`)
}

describe('the comparison with CommonMark', () => {
  it('lists the shown text with its lines', () => {
    const source = '---\ntitle: T\n---\n\n# A {#a}\n\n> b **c**\n> d $x^2$ \\[e\\]\n\n```js\nf[[g]]\n```\n'

    expect(listShownText(source).flat()).toEqual([
      { line: 5, text: 'A' },
      { line: 7, text: 'bc' },
      { line: 8, text: 'd' },
      { line: 8, text: '[e]' },
      { line: 11, text: 'f[[g]]' },
    ])
  })

  it('finds lost punctuation', () => {
    expect(listSilentLosses('---\ndialect: obsidian\n---\n\nSee [[ponds]].\n')).toEqual(['5: See[[ponds]].'])
  })

  it('tells which loss a diagnostic names', () => {
    expect(findLostText('One.\n\n<select><option>Two</option></select>\n', 'a.md')).toEqual([
      { line: 3, text: 'Two', reportedAs: 'html-omitted' },
    ])
  })
})

describe('the reading view', () => {
  it('has every character that CommonMark and GFM show, or a diagnostic names its line', async () => {
    await fc.assert(
      fc.property(punctuatedArticle, source => {
        expect(listSilentLosses(source), source).toEqual([])
      }),
      {
        numRuns: scaleRuns(60, 50),
        examples: [['- %%a\n- b\n\n`%%c` d\n\n    one two\n    + three\n    four\n\nThe end.\n']],
      },
    )
  })

  it.each([
    'Start it with `#!perl -w` or `#!bash script`.',
    `Table: The set {1, 2}\n\n${TABLE}`,
    `${TABLE}\n\nTable 1: Results for {n=1}`,
    '## The block {#if user}\n\nIt shows a name.',
    '%\n\nThat sign means percent.',
    '| a | b |\n| - |\n| `x|y` is no table',
    'Use {/*,/var/*/} with a*b.',
    'The prompt goes from $ -> $ again.',
    'It costs 5$ and ^C $(ends) it.',
    'So\n\n$$x = 1$$.\n\nThat is all.',
    '\\[x^2 = 1\\] => \\[x^4 = 1\\]',
    '---\ndialect: gfm\n---\n\n```\nWrite *!* and */!* around it.\n```',
    '-> **Done** in an hour.',
    'It costs $2\n> or 5$.',
    '| Key | Price |\n| - | - |\n| $? or ^C | 1 |\n| b | 5$ |',
    'White is {#fff}\n\nBlack is its opposite.',
    '::: print(a)\n\n::: print(a, b)',
    '/// left | right are its two values.',
    `${TABLE}\n\n\\: is an escaped colon.`,
    '## The variable $$\n\n> - x = $$',
    '- $$ is the ID\n\n| a | b |\n| - | - |\n| HEAD^ | $$\n| c | d |',
    '$$ HEAD^\n\n    echo $$ now',
    'Type it after the $ as `C:\\bin` or $ and wait.',
    '- $$ is one\n- two\n\n= $$',
    '$$\n\n1. US$ `a`\n\n    $$',
    '- US$ price\n- C:\\bin\n- $(pwd)',
    'Write to log_$$\n\n    LOG=/tmp/log.$$',
    '## Issues {#1 and #2}\n\nBoth are closed.',
  ])('keeps %j as typed', source => {
    expect(findLostText(source, 'a.md')).toEqual([])
  })

  it.each([
    '%%time is a magic, like `%%bash`.',
    '| Sign | Meaning |\n| - | - |\n| %% | Remainder |\n| %% | Percent |',
    'Pipe it with |> %% and\n%%',
    '| a | [[b]] |\n| - | - |\n| %%c | d | x |\n\n| e | `%%f` |\n| - | - |\n| g | [[h]] |',
  ])('reports the comment in %j', source => {
    const codes = findLostText(source, 'a.md').map(({ reportedAs }) => reportedAs)

    expect(new Set(codes)).toEqual(new Set(['ambiguous-comment']))
  })

  it('names the line of a reference link whose definition may be in a template tag', () => {
    const lost = findLostText('{% links %}\n\nPonds are wet.\nSee [frogs][pond].\n', 'a.md')

    expect(lost.at(-1)).toMatchObject({ line: 4, reportedAs: 'broken-link' })
  })

  function renderText(source: string) {
    const { passages } = buildReadingView(`# Cells\n\n${source}\n`, { file: 'a.md' })
    return passages.map(({ leadHtml, bodyHtml }) => leadHtml + bodyHtml).join('')
  }

  it.each(['Ask {{ site.author }} about it.', 'Ask\n{{ site.author }}\nabout it.'])(
    'keeps the brackets of [i][j] after the variable in %j',
    sentence => {
      const html = renderText(`${sentence}\n\nRead cell [i][j] first.`)

      expect(html).not.toContain('site.author')
      expect(html).toContain('cell [i][j] first')
    },
  )

  it.each(['The end. {% include links.html %}', '{{ site.data.links }}'])(
    'keeps only the text of a reference link that %j may define',
    tag => {
      expect(renderText(`See [the frogs][pond] first.\n\n${tag}`)).toContain('See the frogs first')
    },
  )

  it('adds no URL to a sentence that starts like a definition', () => {
    expect(renderText('[Update]: {{ site.author }} fixed the typo.')).toMatch(/\[Update\]:\s+fixed the typo/)
  })

  it.each([
    '$$\n\\alpha = x^2\n\n% SECRET: use `align` here\ny = 2x\n$$',
    'The recurrence is $$\nT(n) = 2T(n/2) + n\n\n% SECRET\n$$ for large inputs.',
    'Thus $$a = x^2\n\n% SECRET\nb = 2$$ holds.',
    'Thus $$a = x^2 % SECRET\n\nb = 2$$ holds.',
    'The energy is $$E = mc^2\n\n$$',
    '> So $$\n> a = b^2\n>\n> $$ holds.',
    'So$ \\alpha +\n\\beta $ is small.',
  ])('reads %j as a formula, without its comments', source => {
    expect(renderText(source)).not.toMatch(/\$|SECRET/)
  })

  it.each(['{{ site.url }}', '{{ site.url }} "The manual"'])('shows no definition whose URL is %s', url => {
    const html = renderText(`Read [the manual][docs] first.\n\n[docs]: ${url}`)

    expect(html).toContain('Read the manual first')
    expect(html).not.toContain('[docs]')
  })

  it.each([
    '## The variable $$\n\n\\alpha\n$$',
    'See $$\n\n| a | b |\n| - | - |\n| c | d |\n\n= 1\n$$',
    '- $$ a\n- b\n\n= $$',
  ])('keeps the dollars of %j, which are in different blocks', source => {
    const { passages } = buildReadingView(`# Cells\n\n${source}\n`, { file: 'a.md' })
    const html = passages.map(({ titleHtml, leadHtml, bodyHtml }) => titleHtml + leadHtml + bodyHtml).join('')

    expect(html.match(/\$\$/g)).toHaveLength(2)
  })

  it('keeps the number of a list item that looks like a heading', () => {
    const { passages } = buildReadingView('Mix it well.\n\n3. Add flour\n\nSlowly\n', { file: 'a.md' })

    expect(passages.map(({ titleHtml, bodyHtml }) => titleHtml + bodyHtml).join('')).toContain('3. Add flour')
  })

  it.each([
    ['an image without alt text', '**A pond.** ![](pond.png)', '<img'],
    ['a footnote mark', '**A pond.**[^1]\n\n[^1]: In May.', '<sup>1</sup>'],
  ])('keeps %s after a bold opening', (_, text, expected) => {
    const findImage = (url: string) => ({ url, width: 640, height: 400 })
    const { passages } = buildReadingView(`# Ponds\n\n## Spring\n\n${text}`, { file: 'a.md', findImage })

    expect(passages[0]!.leadHtml + passages[0]!.bodyHtml).toContain(expected)
  })
})
