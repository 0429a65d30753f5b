import { describe, expect, it } from 'vitest'
import { compile } from '../../index.ts'
import { reviewLines } from '../../outline.ts'
import { isLeak } from '../../utils.ts'
import {
  ARTICLE,
  checkSlide,
  compileFile,
  compileSlides,
  findImage,
  findLine,
  listCodes,
} from '../helpers/outline-fixtures.ts'

describe('facts', { tags: 'slow' }, () => {
  it.each([
    '18 min became 6 min on 1000 runners',
    'Eighteen minutes, 50 ms, 1,200,000 keys, 40 dollars and 25 developers',
    'Version 1.20 of BuildKit, in 2026',
    'Two rules\n\n- Be quick\n- Be safe',
    'Three lessons, and one more',
    'Set `max_age`, says Maria',
    'Why Caching Makes Everyone Happier',
    'It "finally feels … to me"',
    '> It finally feels instant\n>\n> — A developer',
    '```yaml\n  port:   8080\n# …\nevict: lru\n```',
    '```diff\n+ port: 8080\n```',
    'Read [this](https://example.org/lock/)',
    '![](times.png)\n*Weekly*',
    '<!-- adds: 3×, Bazel -->\n3× faster than Bazel',
  ])('accepts %j', body => {
    expect(listCodes(body)).toEqual([])
  })

  it.each([
    ['It took 19 minutes', 'number-not-in-source'],
    ['It took 18 seconds', 'number-not-in-source'],
    ['It took nine minutes', 'number-not-in-source'],
    ['It costs €40', 'number-not-in-source'],
    ['Use version 1.2', 'number-not-in-source'],
    ['| A | B |\n| - | - |\n| Build | 81 |', 'number-not-in-source'],
    ['Set `min_age`', 'name-not-in-source'],
    ['We use BuildBox', 'name-not-in-source'],
    ['Thanks to Marta', 'name-not-in-source'],
    ['Read [this](https://example.org/cache)', 'name-not-in-source'],
    ['It "always feels instant"', 'quote-not-in-source'],
    ['> It feels quick to me', 'quote-not-in-source'],
    ['```yaml\nport: 80\n```', 'code-not-in-source'],
    ['![](other.png)', 'figure-not-in-source'],
    [
      Array.from({ length: 3 })
        .fill(`- ${'go '.repeat(15)}`)
        .join('\n'),
      'too-many-words',
    ],
  ])('reports %j as %s', (body, code) => {
    expect(listCodes(body)).toEqual([code])
  })

  it('says where else the article has a fact, at the line of the item', () => {
    expect(checkSlide('- Builds\n- Tests take 40 min', '"After the change"').warnings).toMatchObject([
      {
        line: 9,
        message: expect.stringContaining(
          `Correct it, unless you mean "The tests take 40 minutes." on the article's line ${findLine('The tests take')}. In that case, add "The`,
        ),
      },
    ])
  })

  it('quotes only the words around a fact in a long sentence', () => {
    const article = `# Pumps\n\nThey are loud.\n\nThe pump ${'still '.repeat(40)}lasts 12 years ${'or so '.repeat(20)}here.`
    const [warning] = checkSlide('It runs for 12 years', '"They are loud"', article).warnings

    expect(warning?.message).toMatch(/unless you mean "…(?:still ){1,8}lasts 12 years (?:or so ){1,4}\w*…"/)
  })

  it('requires a figure to be near the passage', () => {
    expect(listCodes('![](times.png)', '"The tests take"')).toEqual(['figure-not-in-source'])
  })

  it.each([
    ['a dark variant', '![Chart](l.png#only-light) ![Chart](d.png#only-dark)', 'd.png#only-dark'],
    [
      'a dark variant in its own paragraph',
      '![Chart](d.png#only-dark)\n\n![Chart](l.png#only-light)',
      'd.png#only-dark',
    ],
  ])('accepts %s, which 0.8.0 showed', (_, images, url) => {
    const createArticle = (figure: string) => `# Ponds\n\n## Frogs\n\nFrogs live in ponds.\n\n${figure}`
    const { warnings, text } = checkSlide(`![](${url})`, '"Frogs live in ponds"', createArticle(images))
    expect(warnings).toEqual([])
    expect(text).toContain('Chart')

    const hidden = createArticle(`<!-- slide: hide start -->\n\n${images}\n\n<!-- slide: hide end -->`)
    expect(listCodes(`![](${url})`, '"Frogs live in ponds"', hidden)).toEqual(['figure-not-in-source'])
  })

  it('checks dividers against the whole article', () => {
    const { warnings } = compileSlides(
      '# Part 1: 18 minutes\n\n# Part 2: 77 minutes\n\n## End\n<!-- from: none -->\n\n5 cats',
    )
    expect(warnings).toMatchObject([{ code: 'number-not-in-source', line: 7 }])
  })

  it.each([
    ['fr', 'Il faut 3,5 secondes pour 12 000 clés et deux essais.', '3,5 s, 12000 clés, 2 essais', '35 s'],
    ['de', 'Wir haben 12.000 Schlüssel und 3,5 Sekunden.', 'Mit 12000 Einträgen in 3,5 s', '12 Schlüssel'],
    ['ja', 'キャッシュには三つの層と1万件のキーがあります。', '3層、10,000件', '五つの層'],
  ])('reads numbers in %s', (lang, text, right, wrong) => {
    const article = `---\nlang: ${lang}\ntitle: T\n---\n\n## Cache\n\n${text}\n`
    expect(listCodes(right, '"Cache"', article)).toEqual([])
    expect(listCodes(wrong, '"Cache"', article)).toEqual(['number-not-in-source'])
  })

  it('reports private text without repeating it', () => {
    const { warnings } = checkSlide('"The team gets a **large** bonus this winter"')
    expect(warnings).toMatchObject([{ code: 'private-text', line: 8 }])
    expect(JSON.stringify(warnings)).not.toContain('bonus')
  })
})

describe('false alarms', { tags: 'slow' }, () => {
  const article = `# Cellar

## Pumps

The cellar has pumps P1, P2 and P3. The Gateway reads their sensors and starts one.

## Power

The first way is to run at night. The second way is to run slowly. We wrote it in Go, Rust and Python.

\`\`\`sql
select level from sensors
\`\`\`

## Protocol

OTLP over HTTP/2 carries the levels of 7 tanks.

OTLP needs HTTP/2.

OTLP and HTTP/2 are open.
`
  const toDiagram = (source: string) => `\`\`\`mermaid\n${source}\n\`\`\``
  const listWarnings = (body: string) => checkSlide(body, '"Pumps", "Power"', article).warnings

  it.each([
    'Three pumps keep it dry',
    'Two ways, in three languages',
    'Step 4 starts a pump',
    'It speaks OTLP over HTTP/2',
    '| Step | Action |\n| - | - |\n| 1 | Read |\n| 2 | Start |\n\n- Then\n- it\n- runs',
    toDiagram('graph LR\n  a["1. Read"] -->|level| n9\n  n9 -->|"starts"| q8[P1<br>Spare]'),
    toDiagram('sequenceDiagram\n  rect rgba(0, 0, 255, 0.1)\n  P1->>P2: <font color="#F90">start</font>\n  end'),
    '```sql\n-- The old query\nselect level from sensors -- slow\n```',
    `| A | B |\n| - | - |\n${`| ${'go '.repeat(6)} | ${'go '.repeat(6)} |\n`.repeat(4)}`,
    `${'go '.repeat(40)}$a + b + c + d + e + f$`,
  ])('accepts %j', body => {
    expect(listWarnings(body)).toEqual([])
  })

  it.each([
    ['Five pumps keep it dry', 'number-not-in-source'],
    ['2 pumps keep it dry', 'number-not-in-source'],
    ['Six languages', 'number-not-in-source'],
    ['It speaks HTTP/3', 'number-not-in-source'],
    ['It starts P4', 'name-not-in-source'],
    [toDiagram('block-beta\n  a["P1"] b["P2"]\n  a -- "9 ms" --> b'), 'number-not-in-source'],
    ['```sql\n-- Takes 9 ms\nselect level from sensors\n```', 'number-not-in-source'],
    ['```sql\nselect depth from sensors -- slow\n```', 'code-not-in-source'],
  ])('still reports %j', (body, code) => {
    expect(listWarnings(body)).toMatchObject([{ code }])
  })

  it('suggests a passage only if it shares more than a digit', () => {
    expect(listWarnings('It has 7 tanks')[0]?.message).toContain('unless you mean')
    expect(listWarnings('It has 7 valves')[0]?.message).toMatch(/^"7" is not in the cited passage\. Correct it/)
  })

  it("doesn't check a quiz's wrong choices", () => {
    const listLines = (choices: string) =>
      compileSlides(`## How long?\n<!-- from: "Measurements" -->\n\n${choices}`).warnings.map(({ line }) => line)
    expect(listLines('- [ ] 81 minutes\n- [x] 18 minutes')).toEqual([])
    expect(listLines('- [x] 81 minutes\n- [ ] 18 minutes')).toEqual([8])
  })
})

describe('redrawn figures', () => {
  const diagram = '```mermaid\ngraph LR\n  A1[DB-4] -->|12 ms| B2[Cache]\n```'

  it('lists each label once per outline', () => {
    const slide = `## A title\n<!-- from: "A clean build took" -->\n\n${diagram}\n\n`
    const { notices } = compileSlides(slide.repeat(2) + slide.replace('DB-4', 'DB-5'))
    expect(notices.filter(({ code }) => code === 'labels-not-checked')).toMatchObject([
      { message: expect.stringContaining(': "DB-4".') },
      { message: expect.stringContaining(': "DB-5".') },
    ])
  })

  it("lists a picture's unknown labels in one notice, and still warns about the text", () => {
    const { warnings, notices } = checkSlide(`${diagram}\n\nIt took 19 minutes`, '"A clean build took"')
    expect(warnings).toMatchObject([{ message: expect.stringContaining('"19 minutes"') }])
    expect(notices.filter(({ code }) => code === 'labels-not-checked')).toMatchObject([
      { line: 5, message: expect.stringContaining('"DB-4".') },
    ])
  })

  it('names the closest cited number, unless the slide declares its own', () => {
    const listNotices = (body: string) =>
      checkSlide(body, '"A clean build took"').notices.filter(({ code }) => code === 'number-in-drawing')

    expect(listNotices(diagram)).toMatchObject([{ message: expect.stringMatching(/"12 ms".*"50ms".*adds: 12 ms/) }])
    expect(listNotices(`<!-- adds: 12 ms -->\n\n${diagram}`)).toEqual([])
  })

  it('warns if the passage has no figure, or the slide shows it', () => {
    expect(listCodes(diagram, '"Lessons"')).toEqual(['number-not-in-source', 'name-not-in-source'])
    expect(listCodes(`${diagram}\n\n![](times.png)`)).toContain('number-not-in-source')
  })
})

describe('digits in names and links', { tags: 'slow' }, () => {
  const article = `# Farm

## Night

PUMP-7, tank-1 and LLM-3.5 failed for 4 hours, in 2030. See [the log](https://example.org/logs/night-815/).
`

  it.each([
    'PUMP-7 and Tank-1 failed in mid-2030',
    '<!-- adds: PUMP-9 -->\nPUMP-9 failed',
    '<!-- adds: 9 -->\nPUMP-9 failed',
    '[Log: example.org/logs/night-815](https://example.org/logs/night-815/)',
    '[Log 815](https://example.org/logs/night-815/)',
    'See example.org/logs/night-815.',
  ])('accepts %j', body => {
    expect(listCodes(body, '"Night"', article)).toEqual([])
  })

  it.each([
    ['top-10', 'the top ten and the top-3'],
    ['top-1000', 'the top-1,000'],
    ['mid-2024', 'mid-2023 to June 2024'],
    ['HTTP-2', 'HTTP/2'],
    ['UTF-8', 'utf8'],
    ['GPT-4', 'GPT-3 and GPT\u20114'],
    ['GPT-4', 'GPT-3 and 4'],
    ['GPT-4', 'GPT-3, 3.5, or 4'],
    ['GPT-4', 'GPT-3 et -4'],
    ['GPT-4', 'GPT-3/4'],
    ['TLS-1.3', 'TLS v1.3'],
    ['AES-256', 'AES with 256-bit keys'],
    ['node-3', 'node-1, then nodes 2 and 3'],
    ['Llama-3', 'Llama-3.0'],
  ])('accepts %s for "%s"', (name, source) => {
    expect(listCodes(name, '"Night"', `# Farm\n\n## Night\n\nWe saw ${source}.`)).toEqual([])
  })

  it.each([
    ['sub-100 seconds', 'sub-100 ms'],
    ['top-5%', 'top-5,000'],
    ['40 fish, in [log 40](https://example.org/40)', '[a log](https://example.org/40)'],
    ['40 fish: <https://example.org/40>', '[a log](https://example.org/40)'],
  ])('reports "%s" for "%s"', (claim, source) => {
    expect(listCodes(claim, '"Night"', `# Farm\n\n## Night\n\nWe saw ${source}.`)).toEqual(['number-not-in-source'])
  })

  it.each(['PUMP-7 broke, and we lost 4 trays', 'After PUMP-7, 4 trays broke', 'PUMP-3 and 4.5'])(
    'reports PUMP-4 for "%s"',
    source => {
      expect(listCodes('PUMP-4', '"Night"', `# Farm\n\n## Night\n\n${source}.`)).toEqual(['name-not-in-source'])
    },
  )

  it.each(['PUMP-4', 'tank-4', 'VALVE-9', 'LLM-3'])('reports %s as one name, once', name => {
    const slide = `## A title\n<!-- from: "Night" -->\n\n${name} failed\n\n`
    expect(compileSlides(slide.repeat(2), article).warnings).toMatchObject([
      { code: 'name-not-in-source', line: 8, message: expect.stringContaining(`"${name}"`) },
    ])
  })

  it.each(['See example.org/logs/night-81', 'We lost 815 fish'])('still reports %j', body => {
    expect(listCodes(body, '"Night"', article)).toEqual(['number-not-in-source'])
  })
})

describe('a name on several slides', () => {
  const createSlide = (body: string) => `## A title\n<!-- from: "Lessons" -->\n\n${body}\n\n`

  it('gets one warning with all its lines', () => {
    expect(compileSlides(createSlide('Use BuildKit').repeat(3)).warnings).toMatchObject([
      {
        line: 8,
        message: expect.stringMatching(/also at builds.outline.md:13, builds.outline.md:18.*line 12.*adds: BuildKit/),
      },
    ])
  })

  it.each(['K1', 'Bazel', 'min_age', 'node-9', 'HTTP/3', 'https://example.org/new'])('is declared once: %s', name => {
    const slide = createSlide(`We use ${name.replace(/^https.*/, '<$&>')}`)
    expect(compileSlides(slide).warnings).toHaveLength(1)
    expect(compileSlides(`${slide}${slide}<!-- adds: ${name} -->\n\n${slide}`).warnings).toEqual([])
  })

  it.each([
    ['19 minutes', '19 minutes', 'number-not-in-source'],
    ['node-9', '9 nodes', 'number-not-in-source'],
    ['K1', 'K12', 'name-not-in-source'],
    ['rm -rf cache', '```sh\nrm -rf cache\n```', 'code-not-in-source'],
    ['it is slow', '> it is slow', 'quote-not-in-source'],
  ])("doesn't let another slide's adds: %s confirm %j", (added, body, code) => {
    expect(compileSlides(createSlide(`<!-- adds: ${added} -->\nText.`) + createSlide(body)).warnings).toMatchObject([
      { code },
    ])
  })

  it("isn't declared by a hidden slide", () => {
    const hidden = createSlide('<!-- slide: hide -->\n<!-- adds: K1 -->\nText.')
    expect(compileSlides(hidden + createSlide('K1')).warnings).toMatchObject([{ code: 'name-not-in-source' }])
  })
})

describe("the text of the article's link", () => {
  const article = `# Farm

## Night

We slept.

## More

See [Farming #12](https://example.org/show), [RFC 9110](https://example.org/http) and [20 ms](https://example.org/lag).
`

  it.each([
    '[Farming #12](https://example.org/show)',
    '[Watch episode 12](https://www.example.org/show/)',
    '[RFC 9110](https://example.org/http)',
  ])('confirms %j', body => {
    expect(listCodes(body, '"Night"', article)).toEqual([])
  })

  it.each([
    '[Farming #13](https://example.org/show)',
    '[Farming #12](https://example.org/http)',
    '[12 hours](https://example.org/show)',
    '[20 s](https://example.org/lag)',
    '12 cows: [Farming #12](https://example.org/show)',
  ])("doesn't confirm %j", body => {
    expect(listCodes(body, '"Night"', article)).toEqual(['number-not-in-source'])
  })
})

it('gives notices for additions, unused figures and long uncited passages', () => {
  const article = `${ARTICLE}\n## History\n\n${'It was long ago. '.repeat(30)}\n`
  const { warnings, notices } = checkSlide('<!-- adds: 3× -->\n3× faster', '"Lessons"', article)
  expect(warnings).toEqual([])
  expect(notices).toMatchObject([
    { code: 'author-addition', file: 'builds.outline.md', line: 8 },
    { code: 'figure-unused', file: 'builds.md', line: findLine('times.png'), message: 'no slide shows times.png' },
    { code: 'passage-not-covered', file: 'builds.md', message: expect.stringContaining('120 words') },
  ])
})

it('pairs each line with the closest cited sentence, for a person to judge', () => {
  const { lines = [], passage = [] } =
    checkSlide('- Always cache secrets\n- Lookups are fast\n- Zebras').citations[1] ?? {}
  expect(reviewLines(lines, passage, 'en').slice(1)).toEqual([
    { text: 'Always cache secrets', closest: 'Never cache secrets' },
    { text: 'Lookups are fast', closest: 'Each lookup needs 50ms and 1.2M keys cost $40.' },
    { text: 'Zebras', closest: undefined },
  ])
})

it("fails on the article's possible leaks, and only notes its other problems", () => {
  const article = `${ARTICLE}\n<script>run()</script>\n\n\`\`\`py\n### BEGIN SOLUTION\nx = 1\n\`\`\`\n`
  const { warnings, notices } = checkSlide('![](times.png)', '"Measurements"', article)
  expect(warnings).toMatchObject([{ code: 'not-hidden', file: 'builds.md' }])
  expect(notices).toMatchObject([{ code: 'html-omitted', file: 'builds.md' }])
})

it('reports each misspelled marker of the article as the article does', () => {
  const article = `${ARTICLE}\n## Exam\n\n<!-- slide: hdie -->\n\nOne.\n\n## Grades\n\n<!-- slide: hied -->\n\nTwo.\n`
  const leaks = compile(article, { file: 'builds.md', findImage }).warnings.filter(isLeak)

  expect(leaks).toHaveLength(2)
  expect(checkSlide('Text.', '"Measurements"', article).warnings).toEqual(leaks)
})

describe("the article's title", () => {
  const title = 'How we cleared the school pond'

  it.each([
    `---\ntitle: ${title}\nauthor: Jo\n---`,
    `---\ntitle: >\n  ${title}\nauthor: Jo\n---`,
    `---\ntitle: Ponds\n---\n\n# ${title}`,
    `---\ntitle: Ponds\n---\n\n# ${title}\n\n## Start`,
    `# ${title}\n\n<!-- author unknown -->`,
  ])('is public in %j', head => {
    const article = `${head}\n\nIt turned green.\n\n<!-- ${title} is a lie -->`
    expect(listCodes(`**Title:** ${title}, author Jo`, 'none', article)).toEqual([])
    expect(listCodes('The school pond is a lie', 'none', article)).toEqual(['private-text'])
  })
})

describe('facts that only resemble the article’s', () => {
  const article = '---\ndate: 2020-07-19\n---\n\nTraders from Persia met Italian buyers.'
  const check = (body: string) => checkSlide(body, '"Traders from"', article)

  it.each(['Two rules apply', 'The Persian traders went to Italy', 'On 19 July', 'July 19th', 'In 2020'])(
    'accepts %j',
    body => {
      const { warnings, notices } = check(body)
      expect([...warnings, ...notices]).toEqual([])
    },
  )

  it.each(['Five rules apply', 'It took two days', 'The Peruvian traders'])('reports %j', body => {
    expect(check(body).warnings).toHaveLength(1)
  })

  it('gives a notice for a number that only the date has', () => {
    expect(check('19 rules apply')).toMatchObject({ warnings: [], notices: [{ code: 'number-only-in-date', line: 8 }] })
  })

  it('names the line of the cover’s title and description', () => {
    const keys = 'source: builds.md\ntitle: Tea for 77\ndescription: With 88 carts'
    const { warnings } = compileFile(`---\n${keys}\n---\n\n## Tea\n<!-- from: none -->\n\nTea.`, article)
    expect(warnings.map(({ line }) => line)).toEqual([3, 4])
  })
})
