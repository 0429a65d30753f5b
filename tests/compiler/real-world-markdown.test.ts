import type { Slide } from '#compiler'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { compile } from '#compiler'
import { toPlainText } from '#compiler/source'

const folder = new URL('../fixtures/ordinary/', import.meta.url)

function compileFixture(name: string, files: Record<string, string> = {}) {
  return compile(readFileSync(new URL(`${name}.md`, folder), 'utf8'), {
    file: `${name}.md`,
    findText: address => files[address],
  })
}

/** The text that the audience sees below the title. */
function getVisibleText({ body, slots }: Slide): string {
  return [...body, ...slots.flatMap(({ nodes }) => nodes)]
    .map(block => (block.type === 'code' ? block.value : toPlainText(block)))
    .join(' / ')
}

function summarizeSlides(slides: Slide[]): [title: string, words: string][] {
  return slides.slice(1, -1).map(slide => [toPlainText(slide.title), getVisibleText(slide)])
}

describe('real-world Markdown', () => {
  it('preserves inline code and the hyphens of command-line options', () => {
    const { slides, text } = compileFixture('between-backticks')
    expect(summarizeSlides(slides)).toEqual([
      [
        'Each has its own',
        'A remark is {/* for us */} in JSX, %% for us %% in a notebook and {{/* for us */}} in a template; ' +
          'a class is {: .wide }. / Start it with (--watch), or src/--quiet, and wait -- a moment -- for 1..5 and (c).',
      ],
    ])
    expect(text).toContain('(-\\-watch)')
  })

  it('ends an admonition at its fence, even if it contains a heading', () => {
    const { slides } = compileFixture('box-with-a-heading')
    expect(summarizeSlides(slides)).toEqual([
      [
        'Knead the dough',
        'Ten minutes are enough. / Wet hands / They keep the dough from sticking. / Cover the bowl with a cloth.',
      ],
      ['Let it rise', 'It doubles in an hour.'],
    ])
  })

  it('accepts common aliases of code languages', () => {
    const fences = [...compileFixture('fence-names').text.matchAll(/^```(\w+)/gm)].map(([, name]) => name)
    expect(fences).toEqual(['go', 'text', 'text', 'python', 'rust', 'r'])
  })

  it('parses a fence directly below a tag, and keeps code in table columns side by side', () => {
    const { slides } = compileFixture('code-in-html')
    const code = slides
      .flatMap(({ body, slots }) => [...body, ...slots.flatMap(({ nodes }) => nodes)])
      .flatMap(block => (block.type === 'code' ? [[block.lang, block.value]] : []))
    expect(code).toEqual([
      ['js', 'const hours = [6]\n\nif (a < b && b > c) water(hours)'],
      ['yaml', 'open: 6\n\nclose: 7'],
      ['sh', 'valve open\n\n  valve close'],
      [null, 'in a quote'],
      ['js', 'water(hours)\n\nwater()'],
      ['sh', 'valve open'],
    ])
    const table = slides.find(({ title }) => toPlainText(title) === 'Both ways')!
    expect(table.slots.map(({ name, nodes }) => [name, toPlainText(nodes[0]!)])).toEqual([
      ['left', 'With the timer'],
      ['right', 'By hand'],
    ])
    expect(getVisibleText(slides.at(-2)!)).toBe(
      'Its <title> names the garden, and a word about the weather can be changed.',
    )
  })

  it('preserves pipes in table code, table captions and text after a list', () => {
    const { slides } = compileFixture('tables-and-lists')
    expect(summarizeSlides(slides)).toEqual([
      ['Commands', 'Command Use ps | grep node finds it a || b tries a'],
      ['Ports', 'Ports of the gateway / Port Use 80 HTTP'],
      ['What it takes', '500 g flour 350 ml water a pinch of salt / Bake it at 230 °C.'],
    ])
    expect(toPlainText(slides.at(-1)!.body)).toMatch(/^February\W+Cut\. March\W+Sow\.$/)
  })

  it('reads chat-style formulas and drops notebook options', () => {
    const { slides, text } = compileFixture('from-a-chat-and-a-notebook')
    expect(text).toContain('$$ W = \\min(cwnd, rwnd) $$')
    expect(text).toContain('- $cwnd$ is the window')
    expect(summarizeSlides(slides).slice(1)).toEqual([
      ['Fit', 'summary(cars)'],
      ['Configure', 'retries: 3\nport: 80 / Why 80? Browsers ask there.'],
    ])
    expect(
      slides.find(({ title }) => toPlainText(title) === 'Fit')!.notes.map(node => node.type === 'code' && node.value),
    ).toEqual(['library(knitr)'])
  })

  it('converts AsciiDoc and MyST saved as Markdown', () => {
    expect(summarizeSlides(compileFixture('asciidoc').slides)).toEqual([
      ['The studio', 'It needs quiet and the list. / liquidsoap radio.liq / Microphone Mixer'],
      ['The tower', 'Part Weight Mast 40 kg'],
    ])
    const { slides, text } = compileFixture('myst')
    expect(summarizeSlides(slides)).toEqual([
      ['Threads', 'Set it once. /  / threads = n ** 2 / Be careful More is not faster. / See Tuning and intro.'],
    ])
    expect(text).toContain('<p class="code-title">set&#46;py</p>\n\n```python {*}{lines:true,startLine:1}')
  })

  it('converts Org saved as Markdown', () => {
    const { slides, title } = compile(
      '#+TITLE: Ponds\n#+OPTIONS: toc:nil\n\n* TODO How deep :water:\n  :PROPERTIES:\n  :ID: a\n  :END:\n\nIt is /two/ *metres* and =wade= says [[https://example.org][so]].\n\n#+BEGIN_SRC python\n* 2\n#+END_SRC',
      { file: 'a.md' },
    )
    expect(title).toBe('Ponds')
    expect(summarizeSlides(slides)).toEqual([['How deep', 'It is two metres and wade says so. / * 2']])
  })

  it('preserves intentional line breaks', () => {
    const { slides, text } = compileFixture('lines-and-signs')
    expect(text).toContain('Status: done<br>Owner: Dana')
    expect(text).toContain('— Bonjour.<br>— Bonsoir.')
    expect(summarizeSlides(slides)).toEqual([
      ['Who', 'Status: done Owner: Dana'],
      ['What is said', '— Bonjour. — Bonsoir.'],
      ['What is needed', 'flour water'],
      ['What it costs', 'Fruit Price Bananas, the large ones 2 €'],
      ['Where it is built', 'Static Built once.'],
    ])
    expect(slides[0]!.title.map(node => toPlainText(node)).join('')).toBe('Ferry – it’s here')
  })

  it('accepts frontmatter below the title', () => {
    const { slides, language } = compileFixture('front-matter-below-the-title')
    expect(language).toBe('de')
    expect(slides[0]!.props.authors).toEqual(['Der Verein'])
    expect(summarizeSlides(slides)).toEqual([['Die Eröffnung', 'Zuerst die Mitte.']])
  })

  it('detects the language and text direction from the script', () => {
    const { language, isLanguageGuessed, text, slides } = compileFixture('hebrew')
    expect([language, isLanguageGuessed]).toEqual(['he', false])
    expect(text).toContain('dir: rtl')
    expect(summarizeSlides(slides).map(([title]) => title)).toEqual(['מה הוא עושה', 'מה צריך'])
  })

  it('keeps the text of template tags and warns once about missing content', () => {
    const { slides, warnings } = compileFixture('left-out-by-a-tag')
    expect(summarizeSlides(slides)).toEqual([
      [
        'In code',
        'This is the whole of it: / It asks the kernel for the time. / ' +
          'Rust writes {{ x }} or vec! { $($x:expr),* => {{ 1 }} } in a sentence.',
      ],
    ])
    expect(warnings.map(({ line, message }) => `${line} ${message}`)).toEqual([
      '15 {{ gallery "clocks" }} is left out: only its site generator can render it. Replace it with Markdown',
      '11 {{< readfile file="clock.py" >}} is left out: ' +
        "can't read clock.py in the article's folder or site. Check the path",
    ])
    expect(summarizeSlides(compileFixture('left-out-by-a-tag', { 'clock.py': 'tick()\n' }).slides)[0]).toEqual([
      'In code',
      expect.stringMatching(/^This is the whole of it: \/ tick\(\) \/ It asks/),
    ])
  })

  it('converts Obsidian and Pandoc inline syntax', () => {
    const { slides, text } = compileFixture('private-marks')
    expect(summarizeSlides(slides)).toEqual([
      ['What I saw', 'A heron, see the long one and owls. That was rare. / The pond is 10² m wide and full of O₂.'],
    ])
    expect(text).not.toContain('check the date')
    expect(toPlainText(slides[1]!.notes)).toBe('[1] Twice a year.')
  })

  it('never changes a number by flattening a superscript or subscript', () => {
    const { slides, text } = compileFixture('raised-and-lowered')
    expect(summarizeSlides(slides)).toEqual([
      [
        'How large',
        'There are 10⁸⁰ atoms, and x₀ is where it starts. ' +
          'A filter errs in (1 - e^(-kn/m))^k cases, and 3*4*5 is 60. / name value kilo 10³ kibi 2¹⁰',
      ],
    ])
    expect(text).toContain('10<sup>80</sup>')
  })

  it('keeps images with their captions and drops page-only content', () => {
    const findImage = (url: string) => ({ url: `./images/${url}`, width: 900, height: 600 })
    const { slides, title } = compile(readFileSync(new URL('pictures-and-what-they-show.md', folder), 'utf8'), {
      file: 'a.md',
      findImage,
    })
    expect(title).toBe('The garden')
    expect(slides.slice(1, -1).map(({ title, layout }) => [toPlainText(title), layout])).toEqual([
      ['Beds', 'picture-text'],
      ['Valves', 'picture-text'],
      ['Valves', 'code'],
      ['A neighbour', 'placeholder'],
    ])
    expect(slides[2]!.body.map(block => toPlainText(block))).toEqual(['A valve that drips.'])
    expect(slides[4]!.body).toMatchObject([
      { data: { missing: true } },
      { children: [{}, { type: 'link', url: 'https://example.org/book' }, {}] },
    ])
  })

  it('takes the title from a descriptive file name', () => {
    const note = 'Words.\n\n## One\n\nA.\n\n## Two\n\nB.'
    expect(compile(note, { file: 'notes/How to water a bed.md' }).title).toBe('How to water a bed')
    expect(compile(note, { file: 'notes/water.md' }).title).toBe('One')
    expect(compile(note, { file: 'How to water 0123456789abcdef0123456789abcdef.md' }).title).toBe('How to water')
  })

  it('detects the language from stop words', () => {
    const detectLanguage = (text: string) => compile(text, { file: 'a.md' }).language
    expect(detectLanguage('Das Beet ist klein, und die Erde ist nicht trocken. Wir gießen es mit dem Schlauch.')).toBe(
      'de',
    )
    expect(
      detectLanguage(
        'Le jardin est petit, mais la terre n’est pas sèche : nous arrosons les plantes avec un tuyau, et il pleut.',
      ),
    ).toBe('fr')
    expect(detectLanguage('The garden is small, and the soil is not dry. We water it with a hose.')).toBe('en')
    expect(detectLanguage('Valve, hose, bed.')).toBe('en')
  })

  it('never shows an include path instead of its content', () => {
    const article =
      'The valve:\n\n```python hl_lines="3"\n{!../../src/valve.py!}\n' +
      '```\n\nIt is written so:\n\n```md\n{!../../src/valve.py!}\n```'
    const compileWithFiles = (files: Record<string, string>) =>
      compile(article, { file: 'a.md', findText: address => files[address] })
    expect(compileWithFiles({ '../../src/valve.py': 'open()' }).text).toContain('open()')
    const { text, warnings } = compileWithFiles({})
    expect(text.match(/^\{!/gm)).toHaveLength(1)
    expect(warnings.map(({ message }) => message).join()).toContain('valve.py')
  })

  it('keeps titles whole, and keeps the lead-in before code', () => {
    const { slides } = compileFixture('titles-and-what-they-introduce')
    const [[, first], [second]] = summarizeSlides(slides) as [[string, string], [string, string]]
    expect(first).toMatch(/Put two letters into it, and look at what comes out: \/ /)
    expect(second).toBe('Whoever comes late finds the queue empty again')
    expect(slides.slice(1, -1).map(getVisibleText).join()).not.toContain('See the manual')
    expect(toPlainText(slides.flatMap(({ notes }) => notes))).toContain(
      'The sign "empty!" may flicker for a while. See the manual for more details.',
    )
  })

  it('accepts non-breaking spaces after block markers', () => {
    const { slides, language } = compileFixture('typed-on-a-mac')
    expect(language).toBe('fr')
    expect(slides[1]!.body.map(({ type }) => type)).toEqual(['paragraph', 'list', 'list'])
    expect(summarizeSlides(slides)).toEqual([['La théière', "Il faut\u00A0: / de l'eau du thé / Chauffer. Verser."]])
  })
})
