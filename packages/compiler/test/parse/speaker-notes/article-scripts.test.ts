import type { SlideConfig } from '../../../src/model/deck-config.ts'
import type { Illustration } from '../../../src/model/illustration-types.ts'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { splitHiddenText } from '../../../src/parse/split-hidden-text.ts'
import { PASSAGE_RULE } from '../../../src/text/click-markers.ts'
import { compileFile, compileSlides } from '../../helpers/outline-fixtures.ts'

type Options = Partial<Parameters<typeof compile>[1]>

const FLAG = '---\ntitle: Ponds\nscript: true\n---\n\n'
const CAPTIONS = '<!-- slide: captions -->\n1. An egg.\n2. A tadpole.\n3. A frog.\n   - My own cue.'
const CLICKS = 'ZQ0 [click] ZQ1 [click] ZQ2'

function repeatWords(count: number): string {
  return 'word '.repeat(count).trim()
}

function compileText(text: string, options: Options = {}) {
  const deck = compile(text, { file: 'ponds.md', ...options })
  const { slides } = parseSync(deck.text, 'slides.md')
  const find = (alias: string) => slides.find(({ frontmatter }) => frontmatter.routeAlias === alias)!
  const getNote = (alias: string) => find(alias).note ?? ''
  return { ...deck, parsed: slides, getNote, getMinutes: (alias: string) => find(alias).frontmatter.minutes }
}

function withPicture(config: SlideConfig, illustration: Partial<Illustration> = {}): Options {
  return {
    deckConfig: { article: 'ponds.md', language: 'en', output: 'slides.md', slides: { frogs: config } },
    illustrations: new Map([['frogs', { markup: '<Picture />', ...illustration }]]),
  }
}

function withComponent(component: string, clicks = 2): Options {
  return withPicture({ component, steps: Array.from({ length: clicks }, () => []) }, { captionCounts: [clicks + 1] })
}

describe('opting in', () => {
  const BODY = '## Frogs\n\n<!-- script: ZQ -->\n\nFrogs hibernate.\n'

  it.each([FLAG, '+++\nscript = true\n+++\n'])('puts the script above the article’s text with %j', frontMatter => {
    const deck = compileText(frontMatter + BODY)

    expect(deck.getNote('frogs')).toContain(`ZQ\n\n${PASSAGE_RULE}`)
    expect([...deck.warnings, ...deck.notices]).toEqual([])
  })

  it.each(['title: Ponds', 'script: false', 'script: app.js'])('keeps the comment private with %j', key => {
    const deck = compileText(`---\n${key}\n---\n\n${BODY}`)

    expect(JSON.stringify(deck)).not.toContain('ZQ')
    expect(deck.warnings).toEqual([])
    expect(deck.notices).toMatchObject([{ code: 'script-not-enabled', line: 7 }])
  })

  it.each([
    ['---\ntitle: Ponds\n---\n', 'script for Frog:'],
    [FLAG, 'script for Frog\u202F:'],
    [FLAG, 'Script for Frog:'],
  ])('reports a picture’s script that stays private: %j, %j', (frontMatter, opening) => {
    const deck = compileText(frontMatter + BODY.replace('script:', opening), withComponent('Frog', 0))

    expect(deck.text).not.toContain('ZQ')
    expect(deck.notices).toMatchObject([{ code: 'script-not-enabled' }])
  })

  it.each(['', '<!-- note: podium-script Hello. -->\n'])('leaves a script in code as it is, beside %j', note => {
    const example = '<!-- script: An example. -->'
    const deck = compileText(`${FLAG}${BODY}\n## Toads\n\n${note}\n\`\`\`md\n${example}\n\`\`\`\n`)

    expect(deck.getNote('frogs')).toContain('ZQ')
    expect(deck.parsed.at(-1)!.content + deck.parsed.at(-2)!.content).toContain(example)
  })

  it('keeps the comments of an included file private', () => {
    const findText = () => `${FLAG}${BODY}`
    const deck = compileText(`${FLAG}<!-- @include: ./part.md -->\n`, { findText })

    expect(deck.text).toContain('Frogs hibernate.')
    expect(deck.text).not.toContain('ZQ')
  })

  it.each([
    ['', false],
    ['script: true\n', true],
  ])('gives an adapted talk’s own sections no flag but their own: %j', (flag, hasScript) => {
    const base = { file: 'talk.md', source: `${FLAG}## Toads\n\n<!-- script: The talk’s. -->\n\nToads walk.\n` }
    const deck = compileText(`---\nextends: kubernetes\n${flag}---\n\n${BODY}`, { base } as Options)

    expect(deck.getNote('toads')).toContain('The talk’s.')
    expect(deck.text.includes('ZQ')).toBe(hasScript)
  })

  it('keeps an article’s script out of its outline', () => {
    const article = `${FLAG}## Builds\n\n<!-- script: ZQ -->\n\nA clean build took long.\n`
    const deck = compileSlides('## Slow\n<!-- from: "Builds" -->\n\nA clean build took long.', article)

    expect(JSON.stringify(deck)).not.toContain('ZQ')
  })

  it('doesn’t take a script for hidden text, or for public text', () => {
    const { hiddenLines, publicText } = splitHiddenText(`${FLAG}## Frogs\n\n<!-- script for A: one\nZQ -->\n`, 'a.md')

    expect(hiddenLines).toEqual([])
    expect(publicText).not.toContain('ZQ')
  })
})

describe('placement', () => {
  it('gives the cover and the closing slide their scripts', () => {
    const body = '<!-- script: Hello. -->\n\n## Frogs\n\nText.\n\n<!-- slide: end -->\n\n<!-- script: Thanks. -->\n'
    const { parsed } = compileText(FLAG + body)

    expect(parsed.map(({ note }) => /Hello|Thanks/.exec(note ?? '')?.[0])).toEqual(['Hello', undefined, 'Thanks'])
  })

  it.each([
    ['a list', Array.from({ length: 30 }, (_, index) => `- Frog number ${index} sits on a leaf`).join('\n')],
    ['paragraphs', Array.from({ length: 8 }, (_, index) => `Frog ${index} is ${repeatWords(60)}.`).join('\n\n')],
  ])('starts a section on its first slide, if it splits %s', (_, text) => {
    const { parsed } = compileText(`${FLAG}## Frogs\n\n<!-- script: ZQ -->\n\n${text}\n`)

    expect(parsed.length).toBeGreaterThan(3)
    expect(parsed.flatMap(({ note }, index) => (note?.includes('ZQ') ? index : []))).toEqual([1])
  })

  it('leaves out the script of a hidden section', () => {
    const hidden = `## Newts\n\n<!-- slide: hide -->\n\n<!-- script: ZQ -->\n\nNewts swim.`
    const deck = compileText(`${FLAG}## Frogs\n\nFrogs jump.\n\n${hidden}\n\n## Toads\n\nToads walk.\n`)

    expect(deck.text).not.toMatch(/ZQ|Newts/)
  })
})

describe('pictures', () => {
  const createSource = (opening: string, script = CLICKS) =>
    `${FLAG}## Frogs\n\n<!-- ${opening}: ${script} -->\n\n<!-- note: My own note. -->\n\nText.\n\n${CAPTIONS}\n`

  it('replaces the captions as cues, and keeps the author’s cues and notes', () => {
    const deck = compileText(createSource('script for Frog'), withComponent('Frog'))

    expect(deck.getNote('frogs')).toContain('ZQ0\n\nMy own note.\n\n[click] ZQ1\n\n[click] ZQ2\n\nMy own cue.')
    expect(deck.getNote('frogs')).not.toContain('A tadpole.')
    expect([...deck.warnings, ...deck.notices]).toEqual([])
  })

  it.each([
    ['another picture', 'Toad', CLICKS],
    ['other clicks', 'Frog', 'ZQ0 [click] ZQ1'],
  ])('leaves out a script for %s, and shows the cues', (_, component, script) => {
    const deck = compileText(createSource('script for Frog', script), withComponent(component))

    expect(deck.text).not.toContain('ZQ')
    expect(deck.getNote('frogs')).toContain('[click] A tadpole.\n\n[click] My own cue.')
    expect(deck.warnings).toEqual([])
    expect(deck.notices).toMatchObject([{ code: 'directive-not-applied', line: 8 }])
  })

  it('uses a script that names no picture for any, and checks its clicks', () => {
    expect(compileText(createSource('script'), withComponent('Toad')).getNote('frogs')).toContain('[click] ZQ2')

    const deck = compileText(createSource('script', 'ZQ0'), withComponent('Toad'))
    expect(deck.getNote('frogs')).toContain('ZQ0')
    expect(deck.warnings).toMatchObject([{ code: 'script-clicks', line: 8 }])
  })

  it.each([
    ['pond', '[click] ZQ2\n\nReworded.\n\n***\n\nSimplified.'],
    ['lake', '[click] Built in.'],
  ])('ties a script to its scene: %s', (scene, expected) => {
    const cues = ['', 'Built in.', 'Reworded.\n\nSimplified.']
    const options = withPicture({ scene }, { cues, cuesWithScript: cues.with(1, ''), clicks: 2 })
    const note = compileText(`${FLAG}## Frogs\n\n<!-- script for Scene/pond: ${CLICKS} -->\n`, options).getNote('frogs')

    expect(note).toContain(expected)
    expect(note.includes('ZQ')).toBe(!note.includes('Built in.'))
  })

  it.each(['text', 'this, text'])('doesn’t pass a picture’s script to another slide with slide: %s', directive => {
    const section = `## Frogs\n\n<!-- slide: ${directive} -->\n\n<!-- script for Frog: ${CLICKS} -->\n\nText.`
    const deck = compileText(
      `${FLAG}## Newts\n\nThey swim.\n\n${section}\n\n## Toads\n\nThey walk.\n`,
      withComponent('Frog'),
    )

    expect(deck.text).not.toContain('ZQ')
  })
})

describe('time', () => {
  const SCRIPT = `<!-- script: ${repeatWords(65)} -->`
  const QUESTION = '<!-- slide: question Why? -->'
  const ANSWER = '<!-- answer: It is cold. -->'

  it.each([
    [SCRIPT, 0.5],
    [`<!-- script: *(Wait **a** bit.)* _(Point.)_ (*Smile*) ${repeatWords(62)} *stressed* (in passing) -->`, 0.5],
    [`<!-- script: *(Wait\nfor them.)* ${repeatWords(65)} -->`, 0.5],
    [`<!-- script: ${'青蛙'.repeat(65)}。*（等待回答。）*（*微笑*） -->`, 0.5],
    [`${QUESTION}\n\n${SCRIPT}`, 1],
    [`${ANSWER}\n\n${SCRIPT}`, 1],
    [`${QUESTION}\n\n${ANSWER}\n\n${SCRIPT}`, 1],
    [`<!-- slide: minutes 3 -->\n\n${QUESTION}\n\n${SCRIPT}`, 3],
  ])('times case %#', (comments, minutes) => {
    expect(compileText(`${FLAG}## Frogs\n\n${comments}\n\nThey sleep.\n`).getMinutes('frogs')).toBe(minutes)
  })

  it('keeps a question’s answer beside the script', () => {
    const note = compileText(`${FLAG}## Frogs\n\n${QUESTION}\n\n${ANSWER}\n\n${SCRIPT}\n\nText.\n`).getNote('frogs')
    expect(note.split(PASSAGE_RULE)[0]).toContain('Why? Answer: It is cold.')
  })

  it('puts a question and its answer at the click where the script asks it', () => {
    const script = '<!-- script: Frogs vanish. [click] They sleep. So **why**? [click] It is winter. -->'
    const comments = `${QUESTION}\n\n${ANSWER}\n\n<!-- note: Dim the lights. -->\n\n${script}`
    const note = compileText(`${FLAG}## Frogs\n\n${comments}\n\n${CAPTIONS}\n`, withComponent('Pond')).getNote('frogs')
    const [opening, asking, last] = note.split(PASSAGE_RULE)[0]!.split('[click]')

    expect(opening).toContain('Dim the lights.')
    expect(asking).toContain('Why? Answer: It is cold.')
    expect(`${opening} ${last}`).not.toMatch(/Why|cold/)
  })

  it('adds four seconds for each step of a picture', () => {
    const script = `<!-- script: ${repeatWords(63)} [click] word [click] word -->`
    const deck = compileText(`${FLAG}## Frogs\n\n${script}\n\n${CAPTIONS}\n`, withComponent('Pond'))

    expect(deck.getMinutes('frogs')).toBe(0.7)
  })

  it('takes no time for an outline’s asides and questions', () => {
    const slide = `## Slow\n<!-- from: none -->\n${QUESTION}\n<!-- script: *(Wait.)* ${repeatWords(65)} -->\n\nSlow.`
    const { slides } = compileFile(`---\nsource: builds.md\nscript: true\n---\n\n${slide}\n`)

    expect(slides[1]!.config.minutes).toBe(0.5)
  })

  const createSections = (words: number) =>
    Array.from(
      { length: 20 },
      (_, index) => `## Frog ${index}\n\n<!-- script: ZQ ${repeatWords(words - 1)} -->\n\nFrog ${index} sleeps.`,
    ).join('\n\n')

  it("adds up each slide's seconds, from the cover to the closing slide", () => {
    const deck = compileText(`${FLAG}${createSections(39)}\n`)

    expect(deck.getNote('frog-9')).toMatch(/^18 s, until 3:30 of 7:00\n/)
    expect(deck.getNote('frog-19')).toMatch(/^18 s, until 6:30 of 7:00\n/)
    expect(deck.duration).toBe('7 min')
  })

  it('drops slides with their scripts for --minutes', () => {
    const deck = compileText(`${FLAG}${createSections(130)}\n`, { minutes: 10 })

    expect(deck.minutes).toBeGreaterThan(8)
    expect(deck.minutes).toBeLessThanOrEqual(10)
    expect(Math.max(...deck.parsed.map(({ note = '' }) => note.split('ZQ').length - 1))).toBe(1)
  })
})
