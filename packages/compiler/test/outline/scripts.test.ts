import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { hasScriptFlag } from '../../src/outline/frontmatter-keys.ts'
import { findScripts } from '../../src/parse/speaker-notes/find-scripts.ts'
import { compileFile } from '../helpers/outline-fixtures.ts'

const FROM = '<!-- from: "A clean build took" -->'
const STEPS = '<!-- slide: incremental -->\n\n- Slow\n- Costly'

/** The slides start on line 6. */
function compileScripts(slides: string, keys = 'script: true') {
  return compileFile(`---\nsource: builds.md\n${keys}\n---\n\n${slides}\n`)
}

/** The script starts on line 8. */
function checkScript(script: string, body = 'Builds were slow.') {
  return compileScripts(`## A title\n${FROM}\n<!-- script: ${script} -->\n\n${body}`)
}

function listProblems({ warnings }: ReturnType<typeof compileFile>): string[] {
  return warnings.map(({ line, code }) => `${line} ${code}`)
}

function listNotes({ text }: ReturnType<typeof compileFile>): string[] {
  return parseSync(text, 'slides.md').slides.map(({ note = '' }) => note)
}

describe('reading', () => {
  it('finds scripts outside code, with their lines', () => {
    const text =
      '`<!-- script: a -->`\n\n<!-- script: b\n<!-- inner -->\nc -->\n<!-- script: d --> e -->\n<!-- script: f'
    expect(findScripts(text).map(({ line, lastLine, content }) => [line, lastLine, content])).toEqual([
      [3, 5, ' b\n<!-- inner -->\nc '],
      [6, 6, ' d --> e '],
    ])
  })

  it.each([
    ['script: true', true],
    ['script: false', false],
    ['other:\n  script: true', false],
    ['---\nscript: true', false],
  ])('reads the flag in %j as %j', (keys, expected) => {
    expect(hasScriptFlag(`---\nsource: a.md\n${keys}\n---\n`)).toBe(expected)
  })

  it('keeps the comment private without the flag', () => {
    const deck = compileScripts(`## A title\n${FROM}\n<!-- script: ZQ took 19 minutes -->\n\nSlow.`, 'lang: en')

    expect(JSON.stringify(deck)).not.toContain('ZQ')
    expect(deck.warnings).toEqual([])
    expect(deck.notices).toContainEqual(expect.objectContaining({ code: 'script-not-enabled', line: 8 }))
  })

  it.each(['script :', 'Script:'])('keeps a comment that starts with %j private, and says so', keyword => {
    const deck = compileScripts(`## A title\n${FROM}\n<!-- ${keyword} ZQ -->\n\nSlow.`)

    expect(deck.text).not.toContain('ZQ')
    expect(deck.notices).toContainEqual(expect.objectContaining({ code: 'script-not-enabled', line: 8 }))
  })

  it('gives each kind of slide its script', () => {
    const deck = compileScripts(
      [
        '<!-- script: Say cover. -->',
        '# Part\n<!-- script: Say divider. -->',
        `## A title\n${FROM}\n<!--\nscript:\nSay **content**.\n\nSay more.\n-->\n\nSlow.`,
        `## Was it slow?\n${FROM}\n<!-- script: Say quiz. [click] Say answer. -->\n\n- [x] Yes\n- [ ] No`,
        '# Next part\n<!-- script: Say next. -->',
        `## Last\n${FROM}\n\nSlow.`,
        '## Thanks\n<!-- from: none -->\n<!-- slide: end -->\n<!-- script: Say closing. -->\n\nAsk away.',
      ].join('\n\n'),
    )

    expect(deck.warnings).toEqual([])
    expect(listNotes(deck).map(note => note.match(/Say [\w*]+/g)?.join())).toEqual([
      'Say cover',
      'Say divider',
      'Say **content**,Say more',
      'Say quiz,Say answer',
      'Say next',
      undefined,
      'Say closing',
    ])
    expect(deck.text).not.toContain('podium-script')
  })

  it("passes a kicker's script to its first slide, and checks it against the whole article", () => {
    const slides = `# Part\n<!-- script: It took 7 days. -->\n\n## A title\n${FROM}\n<!-- script: Slow. -->\n\nSlow.`
    const deck = compileScripts(
      `${slides}\n\n# More\n\n## Last\n${FROM}\n\nSlow.`,
      'script: true\nbareHeadings: kicker',
    )

    expect(deck.warnings).toEqual([])
    expect(listNotes(deck)[1]).toContain('It took 7 days.\n\nSlow.')
  })

  it.each([
    `## Gone\n${FROM}\n<!-- slide: hide -->\n<!-- script: ZQ -->\n\nSlow.`,
    `## Gone\n${FROM}\n<!-- script: ZQ -->\n<!-- slide: hide -->\n\nSlow.`,
    `## Gone\n${FROM}\n<!-- slide: hide -->\n\nSlow.\n\n<!-- script: ZQ -->`,
    '<!-- slide: hide start -->\n<!-- script: ZQ -->\n<!-- slide: hide end -->',
    '<!--\nOld:\n<!-- script: ZQ -->\n-->',
    '%%\n<!-- script: ZQ -->\n%%',
    '<!-- script: Say %% ZQ %% this. -->',
    '<!-- script: Say <!-- ZQ --> this. -->',
    '<!-- script: Say <span hidden>ZQ</span> this. -->',
    '<!-- script: Say\n<!-- slide: hide start -->\nZQ\n<!-- slide: hide end -->\nthis. -->',
  ])('keeps %j hidden', hidden => {
    const deck = compileScripts(`## A title\n${FROM}\n\nSlow.\n\n${hidden}\n\n## Last\n${FROM}\n\nSlow.`)

    expect(deck.text).not.toContain('ZQ')
    expect(JSON.stringify(deck.warnings)).not.toContain('ZQ')
  })
})

describe('checks', () => {
  it.each([
    'A clean build took **eighteen minutes**. That is slow, says Maria.',
    'OK, look at line 3, and at rows 5 and 6. Two things matter.',
    'You might ask, "why not just buy more of them?" We call that "scaling out".',
    'Take ten seconds to think.',
    'It got 3× faster. <!-- adds: 3× -->',
    'Slow and costly. '.repeat(30),
  ])('accepts %j', script => {
    expect(listProblems(checkScript(script))).toEqual([])
  })

  it.each([
    ['It took 19 minutes.', '8 number-not-in-source'],
    ['It was slow.\nVery slow.\n\nReally.\nBuilds take nine minutes.', '12 number-not-in-source'],
    ['\nThanks to Marta.', '9 name-not-in-source'],
    ['She said "it was the slowest thing ever".', '8 quote-not-in-source'],
    ['The cache team gets a **large** bonus of 99 dollars.', '8 private-text'],
    ['First. [click] Second.', '8 script-clicks'],
  ])('reports %j', (script, problem) => {
    expect(listProblems(checkScript(script))).toEqual([problem])
  })

  it.each([
    ['A. [click] B. [click] C.', STEPS, true],
    ['A. [click:2] C.', STEPS, true],
    ['A. [click] B.', STEPS, false],
    ['A.', STEPS, false],
    ['A. [click] B.', 'Slow.\n\n<!-- slide: pause -->\n\nCostly.', true],
    ['A. [click] B.', '```text {1|2}\n…\n…\n```', true],
    ['A. [click:7] B.', '```mermaid\ngraph LR\n  A --> B\n```', true],
  ])('compares the clicks of %j with %j', (script, body, matches) => {
    expect(listProblems(checkScript(script, body)).includes('8 script-clicks')).toBe(!matches)
  })

  it('gives only a notice for the clicks of a note', () => {
    const deck = compileScripts(`## A title\n${FROM}\n<!-- note: A. [click] B. -->\n${STEPS}`)

    expect(deck.warnings).toEqual([])
    expect(deck.notices).toContainEqual(expect.objectContaining({ code: 'note-clicks', line: 8 }))
  })
})

describe('timing', () => {
  const createSlide = (comments: string) => `## A title\n${FROM}\n${comments}\n\nSlow.\n\n`
  const script = `<!-- script: ${'slow '.repeat(260)} -->`

  it('prefers a directive, then the script, then the pace', () => {
    const slides = [`<!-- slide: minutes 3 -->\n${script}`, script, `<!-- script: ${'很慢'.repeat(130)} -->`, '']
    const deck = compileScripts(slides.map(createSlide).join(''), 'script: true\nminutesPerSlide: 0.5\nminutes: 5')

    expect(deck.slides.map(({ config }) => config.minutes)).toEqual([0, 3, 2, 1, 0.5, 0])
    expect(deck.warnings.map(({ message }) => message)).toEqual([
      expect.stringMatching(/^the slides take 6 min 30 s, more than 5 min. Shorten the scripts.*130 words/),
    ])
  })

  it("gives each slide its seconds, and the notes and the summary one total, with the cover's script", () => {
    const createScript = (words: number) => `<!-- script: ${'slow '.repeat(words)} -->`
    const deck = compileScripts(`${createScript(39)}\n\n${[4, 60, 150].map(createScript).map(createSlide).join('')}`)

    expect(listNotes(deck).map(note => note.split('\n')[0])).toEqual([
      '18 s, the timer starts at 0:18 on your first click',
      '2 s, until 0:20 of 1:57',
      '28 s, until 0:48 of 1:57',
      '1 min 9 s, until 1:57 of 1:57',
      '',
    ])
    expect(deck.duration).toBe('1 min 57 s')
  })
})

describe('notes', () => {
  const listParagraphs = (deck: ReturnType<typeof compileFile>) => listNotes(deck)[1]!.split('\n\n')

  it('has the running time, the script and the notes by click, and then the passage', () => {
    const deck = checkScript(
      'Start. [click] **One**.\n\nMore. [click] Two.',
      `<!-- note: Wait. [click:2] Smile. -->\n${STEPS}`,
    )

    expect(listParagraphs(deck)).toEqual([
      '2 s, until 0:02 of 0:02',
      'Start.',
      'Wait.',
      '[click] **One**.',
      'More.',
      '[click] Two.',
      'Smile.',
      '<hr class="cited-passage">',
      expect.stringMatching(/^A clean build took/),
    ])
  })

  it('splits a list at its markers, and keeps the clicks that have no part', () => {
    const deck = compileScripts(`## A title\n${FROM}\n<!-- note:\n1. Start\n2. [click] [click] End\n-->\n${STEPS}`)
    expect(listParagraphs(deck).slice(0, 4)).toEqual(['1. Start', '[click:2]', '2. End', '***'])
  })

  it('has no rule above the last part of a note, where the phone remote would stop', () => {
    const deck = compileScripts(`## A title\n${FROM}\n<!-- note: Start.\n\n***\n\n[click:2] End. -->\n${STEPS}`)
    expect(listParagraphs(deck).slice(0, 3)).toEqual(['Start.', '[click:2] End.', '***'])
  })

  it('writes no marker for a link whose text is "click"', () => {
    expect(listParagraphs(checkScript('Now [click](https://example.org/lock).'))[1]).toBe(
      'Now [&#99;lick](https://example.org/lock).',
    )
  })

  it('has a long passage once and whole, without attribute lists', () => {
    const passage = 'Traders carried tea over the hills, and rested at the inn by the bridge at noon. '.repeat(4).trim()
    const outline = '---\nsource: a.md\nminutesPerSlide: 1\n---\n\n## Tea\n<!-- from: "Trade" -->\n\nTea.\n'
    const deck = compileFile(outline, `# T\n\n## Trade\n\n${passage}\n\n- {: data-type="ref" #n1} A book.\n`)

    expect(listParagraphs(deck).slice(-2)).toEqual([passage, '- A book.'])
    expect(listNotes(deck)[1]!.match(/Traders/g)).toHaveLength(4)
  })
})
