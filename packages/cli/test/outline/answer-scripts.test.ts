// @module-tag slow
import type { OutlineDeck } from '#compiler/outline'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { findNodes } from '#compiler/outline'
import { createAnswer, createEdits, createSlide, openOutline, printReport, requestWith, SLIDE } from './answers.ts'

const HEADER = '---\nsource: builds.md\nscript: true\n---\n\n'
const A = createSlide('Ants')
const B = createSlide('Bees')

const createScript = (text: string) => `<!-- script: ${text} -->`
const addScript = (slide: string, text: string) => slide.replace('-->', () => `-->\n${createScript(text)}`)

function listScripts(deck?: OutlineDeck): string[] {
  return deck!.slides.map(({ notes }) => {
    const script = notes.filter(({ data }) => data?.scriptLineOffset !== undefined)
    return findNodes(script, 'text')
      .map(({ value }) => value)
      .join('')
      .trim()
  })
}

beforeEach(() => {
  vi.stubEnv('PODIUM_QUIET', '1')
  return () => void vi.unstubAllEnvs()
})

describe('a first answer', () => {
  it('keeps its scripts through a repair, and gets the flag from Podium', async () => {
    const slides = [
      createScript('Welcome.'),
      addScript(SLIDE, 'It took 99 minutes. [click] Look.'),
      addScript(A, 'Small.'),
    ]
    const { deck, text, prompts } = await requestWith(
      createAnswer(slides.join('\n\n'), 'script: false'),
      createEdits('keep 2', createScript('It took 18 minutes.')),
    )

    expect(prompts[1]!.match(/^- Slide 2's script/gm)).toHaveLength(2)
    expect(prompts[1]).toContain('slide 2: 0')
    expect(text).toContain('\nscript: true\n')
    expect(listScripts(deck)).toEqual(['Welcome.', 'It took 18 minutes.', 'Small.', ''])
  })

  it("can't set the flag", async () => {
    expect((await requestWith(createAnswer(SLIDE, 'script: true'))).text).not.toContain('script')
  })

  it.each([
    'See [this](https://other.example/).',
    'Look ![a](other.svg)',
    'Read\n\n<<< other.yaml\n\naloud',
    'Read\n\n<!-- @include: other.md -->\n\naloud',
    'A <!-- slide: file other.md --> and <!-- note: other.md --> too',
    'From a --> b',
    'From a --> b <!-- pause --> and on',
    'From a --> b\n<!-- pause -->\nand on',
  ])('is restricted in the script %j', async script => {
    const { answers, prompts } = await requestWith(createAnswer(addScript(SLIDE, script)), createEdits('keep 2'))
    const { deck } = answers[0]!.saved.compiled!

    expect(deck.text + prompts.join()).not.toContain('CANARY')
    expect(deck.text).not.toMatch(/other\\?\.(?:example|svg|md)/)
    expect(deck.citations[1]!.lines).toEqual(['Builds got faster', 'From 18 to 6 minutes'])
  })

  it('keeps an arrow on the line below a script on its slide', async () => {
    const { deck } = await requestWith(
      createAnswer(addScript(createSlide('Flow', 'Ant --> bee'), 'Look.').replace('\n\n', '\n')),
    )
    expect(listScripts(deck)[1]).toBe('Look.')
  })

  it('is checked for private text, without telling the model', async () => {
    const { best, prompts } = await requestWith(createAnswer(addScript(SLIDE, 'The cache team gets a large bonus.')))
    expect(best?.saved.problems).toMatchObject([{ code: 'private-text' }])
    expect(prompts).toHaveLength(1)
  })
})

describe('a revision', () => {
  it.each(['\n', '\r\n'])('adds scripts, and changes nothing else in a file with %j', async lineEnding => {
    const slides = [`${A}  \n<!-- note: ZQ -->`, createSlide('Own', '<<< other.yaml'), '<!-- slide: end Thanks -->']
    const revise = await openOutline(slides, {}, undefined, lineEnding)
    const scripts = ['Hello.', 'Small.', 'Mine.', 'Goodbye.']
    const result = await revise([
      createEdits(...scripts.flatMap((text, index) => [`keep ${index + 1}`, createScript(text)])),
    ])

    expect(listScripts(result.deck)).toEqual(scripts)
    expect(result.text!.replace(/\r?\n<!-- script: Hello. -->\r?\n|\r?\n<!-- script:.*|script: true\r?\n/g, '')).toBe(
      revise.outline,
    )
    expect(printReport(result)).toContain('4 scripts changed')
  })

  it('gives a script to the closing slide that Podium adds', async () => {
    const { deck } = await (await openOutline([A]))([createEdits('keep 2', 'keep 3', createScript('Goodbye.'))])
    expect(listScripts(deck)).toEqual(['', '', 'Goodbye.'])
  })

  it.each([
    [
      ['keep 2', createScript('New.')],
      ['New.', 'Buzz.'],
    ],
    [
      ['keep 2-3', 'keep 2', createScript('New.')],
      ['New.', 'Buzz.'],
    ],
    [
      ['keep 2', createScript('')],
      ['', 'Buzz.'],
    ],
    [
      ['keep 2', createScript('unchanged')],
      ['Small.', 'Buzz.'],
    ],
    [
      ['keep 2', createScript('New. [rest unchanged]')],
      ['Small.', 'Buzz.'],
    ],
    [
      ['keep 2', createScript('...'), 'keep 3', createScript('New. [rest of the script]')],
      ['Small.', 'Buzz.'],
    ],
    [
      ['replace 2', addScript(createSlide('Ants', ''), 'New.')],
      ['New.', 'Buzz.'],
    ],
    [
      ['replace 2', SLIDE],
      ['Small.', 'Buzz.'],
    ],
    [
      ['replace 2', addScript(SLIDE, 'New.')],
      ['New.', 'Buzz.'],
    ],
    [
      ['keep 3', 'keep 2'],
      ['Buzz.', 'Small.'],
    ],
    [['drop 3'], ['Small.']],
  ])('applies %j', async (edits, expected) => {
    const revise = await openOutline([addScript(A, 'Small. %% ZQ %%'), addScript(B, 'Buzz.')], {}, HEADER)
    const { deck, text, prompts } = await revise([createEdits(...edits)])

    expect(listScripts(deck).slice(1, -1)).toEqual(expected)
    expect(prompts[0]).toContain(createScript('Small.'))
    expect(prompts.join()).not.toContain('ZQ')
    expect(text).toMatch(/ZQ.*Buzz|Buzz.*ZQ/s)
  })

  it.each([
    `${addScript(B, 'ZQ')}\n<!-- slide: hide -->`,
    `<!-- slide: hide start -->\n${createScript('ZQ')}\n<!-- slide: hide end -->`,
    `%%\n${createScript('ZQ')}\n%%`,
    `<!-- old: ${createScript('ZQ')} -->`,
    createScript('Say <!-- ZQ --> this'),
    createScript('Say <span hidden>ZQ</span> this'),
  ])('neither reveals nor loses %j', async fragment => {
    const revise = await openOutline([A, fragment, createSlide('Cats')], {}, HEADER)

    for (const edits of [['keep 2', createScript('New.')], ['replace 2', SLIDE], ['drop 2']]) {
      const { prompts, text, deck } = await revise([createEdits(...edits)])
      expect(prompts.join() + deck!.text).not.toContain('ZQ')
      expect(text).toContain('ZQ')
    }
  })

  it('shows the model no script in skipped text', async () => {
    const slide = `${A}\n\n<!-- slide: skip -->\n\nLater.\n\n${createScript('ZQ')}`
    const revise = await openOutline([slide, addScript(B, 'Buzz.')], {}, HEADER)
    const { prompts, text } = await revise([createEdits('keep 2', createScript('New.'), 'keep 3')])

    expect(prompts.join()).not.toContain('ZQ')
    expect(prompts[0]).toContain('Buzz.')
    expect(text).toContain('ZQ')
  })

  it("doesn't set the flag over a private comment, and keeps the model's script as a remark", async () => {
    const revise = await openOutline([A, `${addScript(B, 'ZQ')}\n<!-- slide: hide -->`])
    const result = await revise([createEdits('keep 2', createScript('New.'))])

    expect(result.prompts[0]).toContain('Write none')
    expect(result.prompts.join() + result.deck!.text).not.toContain('ZQ')
    expect(result.text).not.toContain('script: true')
    expect(printReport(result)).toContain('Unused script for slide 2: New.')
  })

  it('tells the model that a script is not closed', async () => {
    const { prompts } = await (await openOutline([A, B]))([createEdits('keep 2', '<!-- script: New.', 'keep 3')])
    expect(prompts[1]).toContain("a comment below keep 2 isn't closed")
  })

  it('lets a repair of a script change only the script', async () => {
    const revise = await openOutline([SLIDE])
    const { deck, text } = await revise([
      createEdits('keep 2', createScript('It took 99 minutes.')),
      createEdits('replace 2', addScript(B, 'Buzz.')),
      createEdits('keep 2', createScript('It took 18 minutes.')),
    ])
    expect(listScripts(deck)[1]).toBe('It took 18 minutes.')
    expect(text).toContain('From 18 to 6 minutes')
  })
})
