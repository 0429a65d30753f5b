// @module-tag slow
import type { OutlineDeck } from '#compiler/outline'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { listSlideDrawings } from '#compiler/outline'
import { attach, createAnswer, createEdits, createSlide, fence, FILES, openOutline, openProject } from './answers.ts'

const PARTS = 'parts.drawing.svg'

const createSvg = (content: string) => `<svg viewBox="0 0 868 330">${content}</svg>`
const createBlock = (name: string, content: string) => fence(`svg [${name}.drawing.svg]`, createSvg(content))
const createLabel = (text: string, y = 99) => `<text class="focus" x="400" y="${y}">${text}</text>`
const createPart = (id: string, text = id, more = '') => `<g id="${id}">${createLabel(text)}${more}</g>`
const use = (id: string, y = 0, file = PARTS) => `<use href="${file}#${id}" y="${y}"/>`
const show = (name: string, more = '') => createSlide(`Slide ${name}`, `![Alt](${name}.drawing.svg)${more}`)

const USERS = [show('a'), show('b'), createBlock('a', use('moon')), createBlock('b', use('moon', 50))]
const KEEP = createEdits('keep 2-3')
const CORRECTION = createBlock('parts', createPart('moon', 'luna'))
const HIDDEN_LAYER = `<g display="none">${createLabel('ZQlayer')}</g>`
const LIBRARY = [
  '<!-- ZQcomment -->',
  createPart('moon', 'moon', `${HIDDEN_LAYER}<!-- ZQinner -->`),
  createPart('sun', 'ZQunused'),
].join('\n')

/** Lists the labels of each drawing on the slides. */
function listLabels(deck?: OutlineDeck): string[] {
  return listSlideDrawings(deck!.slides).map(({ labels }) => labels.map(({ text }) => text).join())
}

async function write(...rounds: string[]) {
  return (await openProject())(rounds)
}

beforeEach(() => {
  vi.stubEnv('PODIUM_QUIET', '1')
  return () => void vi.unstubAllEnvs()
})

describe('a new outline', () => {
  const createTalk = (...more: string[]) => createAnswer([...USERS, ...more].join('\n\n'))
  const TALK = createTalk(createBlock('parts', `<defs>${createPart('moon')}</defs>`))

  it('keeps the parts that its drawings use, directly or not', async () => {
    const parts = createBlock('parts', `<defs><g id="moon">${use('rock', 0, 'deep.drawing.svg')}</g></defs>`)
    const answer = createTalk(parts, createBlock('deep', createPart('rock')), createBlock('spare', createPart('x')))
    const { deck, text, prompts } = await write(answer)

    expect(listLabels(deck)).toEqual(['rock', 'rock'])
    expect(text).not.toContain('spare')
    expect(prompts).toHaveLength(1)
  })

  it('repairs a part once for all slides', async () => {
    const answer = createTalk(createBlock('parts', createPart('moon', 'moon', '<blink/>')))
    const { deck, prompts } = await write(answer, createEdits('keep 2', 'replace 3', show('b', '\n\nText'), CORRECTION))

    expect(prompts[1]).toMatch(/- parts\.drawing\.svg, .*<blink> is left out/)
    expect(listLabels(deck)).toEqual(['luna', 'luna'])
  })

  it('sends back parts that lack one which a kept drawing uses', async () => {
    const answer = createTalk(createBlock('parts', createPart('moon', 'moon', '<blink/>')))
    const lacking = createEdits('keep 2-3', createBlock('parts', createPart('sun')))
    const { deck, prompts } = await write(answer, lacking, createEdits('keep 2-3', CORRECTION))

    expect(prompts[2]).toContain('no code block has the part "parts.drawing.svg#moon"')
    expect(listLabels(deck)).toEqual(['luna', 'luna'])
  })

  it('corrects a part from one picture, and then shows each slide that uses it', async () => {
    const rounds = [TALK, createEdits('replace 3', show('b', '\n\nText')), createEdits('keep 2-3', CORRECTION), KEEP]
    const { deck, sent } = await (await openProject())(rounds, { attach, rounds: 3 })

    expect(sent.slice(2).map(names => names.slice(1).join())).toEqual(['3', '2,3'])
    expect(listLabels(deck)).toEqual(['luna', 'luna'])
  })

  it('keeps a correction when a slide is undone for another reason', async () => {
    const worse = createEdits('keep 2', 'replace 3', show('b', '\n\n[... rest unchanged ...]'), CORRECTION)
    const { deck, text } = await (await openProject())([TALK, worse], { attach, rounds: 1 })

    expect(text).not.toContain('unchanged')
    expect(listLabels(deck)).toEqual(['luna', 'luna'])
  })

  it.each([
    ['a drawing', [createBlock('a', use('sun'))]],
    ['a hidden layer', [createBlock('a', `${createLabel('a')}<g display="none">${use('sun')}</g>`)]],
    ['a part', [createBlock('a', use('x', 0, 'own.drawing.svg')), createBlock('own', `<g id="x">${use('sun')}</g>`)]],
    ['a refused block', [createBlock('a', use('sun')), createBlock('parts', '<style/><g id="sun" onclick=""/>')]],
  ])("can't name the user's file in %s, and learns nothing about it", async (_, blocks) => {
    const answer = createAnswer([show('a'), ...blocks].join('\n\n'))
    const withFile = await (await openProject({ [PARTS]: createSvg(LIBRARY) }))([answer])

    expect(withFile.text).not.toContain(PARTS)
    expect(withFile.prompts).toEqual((await write(answer)).prompts)
  })

  it('keeps the effects and moves, and counts a move as a click', async () => {
    const shapes = [
      '<g class="clipped"><circle class="solid shaded glow" cx="99" cy="99" r="50"/></g>',
      '<rect class="box blurred" data-class="1: sharp" x="600" y="20" width="50" height="50"/>',
      '<g data-transform="2: translate(200 0)"><use href="parts.drawing.svg#moon"/></g>',
    ].join('')
    const createRound = (script: string) =>
      createAnswer([show('a', `\n\n<!-- script: ${script} -->`), createBlock('a', shapes), CORRECTION].join('\n\n'))
    const { text, prompts } = await write(createRound('One [click] two'), createRound('One [click] two [click] three'))

    expect(prompts[1]).toContain('slide 2: 2')
    expect(prompts).toHaveLength(2)
    expect(text).toContain(shapes)
  })
})

describe.each([
  ['a code block', (content: string) => [[createBlock('parts', content)], {}] as const],
  ['a file', (content: string) => [[], { [PARTS]: createSvg(content) }] as const],
])("a revision of the author's parts in %s", (_, supply) => {
  async function open(slides = USERS, library = LIBRARY, otherFiles = {}) {
    const [blocks, files] = supply(library)
    const [first, ...others] = slides
    return openOutline([first!, ...blocks, ...others], { ...files, ...otherFiles })
  }

  it('changes every slide, and neither sends, publishes nor loses the rest', async () => {
    const revise = await open()
    const { deck, text, prompts } = await revise([
      createEdits('keep 2', 'replace 3', show('b', '\n\nText'), CORRECTION),
    ])

    expect(prompts[0]).toContain(createPart('moon'))
    expect(prompts.join()).not.toMatch(/ZQ|"sun"/)
    expect(listLabels(deck)).toEqual(['luna', 'luna'])
    for (const kept of ['<!-- ZQcomment -->', '<!-- ZQinner -->', HIDDEN_LAYER, createPart('sun', 'ZQunused')])
      expect(text).toContain(kept)
    expect(text).not.toMatch(/parts-2|>moon</)
  })

  it('leaves them alone if they are only repeated', async () => {
    const revise = await open()
    const { text } = await revise([createEdits('keep 2-3', createBlock('parts', `\n${createPart('moon')}\n`))])
    expect(text).toBe(revise.outline)
  })

  it('keeps them when the last slide that uses them is dropped', async () => {
    const revise = await open([show('a'), createSlide('Plain'), createBlock('a', use('moon'))], createPart('moon'))
    const { text } = await revise([createEdits('drop 2', 'keep 3')])
    expect(text!.includes('id="moon"')).toBe(revise.outline.includes('id="moon"'))
  })

  it('gives a new part another ID than an unused one', async () => {
    const parts = createBlock('parts', createPart('moon') + createPart('sun', 'sol'))
    const { deck, text } = await (await open())([createEdits('keep 2-3', createBlock('b', use('sun')), parts)])

    expect(listLabels(deck)).toEqual(['moon', 'sol'])
    expect(text).toContain(createPart('sun', 'ZQunused'))
  })

  it('corrects the slides that the model only sees the title of, and keeps their own parts', async () => {
    const unseen = [show('c', '\n\n![](other.svg)'), createBlock('c', use('moon') + use('sun', 50))]
    const { deck, prompts } = await (await open([...USERS, ...unseen]))([createEdits('keep 2-4', CORRECTION)])

    expect(prompts.join()).not.toContain('ZQ')
    expect(listLabels(deck)).toEqual(['luna', 'luna', 'luna,ZQunused'])
  })

  it("corrects a figure of the article, and a drawing's file", async () => {
    const files = {
      'builds.md': `${FILES['builds.md']}\n## Sky\n\n![Alt](a.drawing.svg)\n`,
      [PARTS]: createSvg(LIBRARY),
      'a.drawing.svg': createSvg(use('moon')),
      'b.drawing.svg': createSvg(use('moon', 50)),
    }
    const revise = await open([show('a'), show('b')], LIBRARY, files)
    const { deck } = await revise([createEdits('keep 2-3', CORRECTION)])

    // The article's figure never used the outline's own block.
    expect(listLabels(deck)).toEqual([revise.outline.includes('id="moon"') ? 'moon' : 'luna', 'luna'])
  })

  it('corrects a part of a drawing that a slide shows too', async () => {
    const library = `${createPart('moon', 'moon', HIDDEN_LAYER)}<defs>${createPart('sun', 'ZQunused')}</defs>`
    const revise = await open([show('a'), show('parts'), createBlock('a', use('moon'))], library)
    const parts = createBlock('parts', createPart('moon', 'luna') + createLabel('sky', 200))
    const { deck, text } = await revise([createEdits('keep 2-3', parts)])

    expect(listLabels(deck)).toEqual(['luna', 'luna,sky'])
    for (const kept of [HIDDEN_LAYER, createPart('sun', 'ZQunused')]) expect(text).toContain(kept)
  })

  it("saves the parts where a hidden last slide doesn't cover them", async () => {
    const revise = await open([...USERS, '## Hidden\n<!-- slide: hide -->\n\nZQslide'])
    const { deck } = await revise([createEdits('keep 2-3', CORRECTION)])

    expect(listLabels(deck)).toEqual(['luna', 'luna'])
    expect(deck!.slides).toHaveLength(4)
  })

  it.each([
    ['its ID', [createBlock('b', use('sun'))]],
    ['its ID inside the parts', [createBlock('parts', createPart('moon', 'moon', '<use href="#s&#117;n" y="50"/>'))]],
    ['the whole drawing', [show('parts')]],
    ['a colour for an invisible label', [createBlock('b', use('star'))]],
  ])('publishes no unused part for %s', async (_, entries) => {
    const star = `<g id="star"><circle class="box" r="9"/>${createLabel('ZQinvisible')}</g>`
    const drawing = createBlock('a', `${use('moon')}<g fill-opacity="0">${use('star', 99)}</g>`)
    const revise = await open([show('a'), show('b'), drawing, createBlock('b', use('moon', 50))], LIBRARY + star)
    const { prompts, answers } = await revise([createEdits('keep 2-3', ...entries), KEEP])

    expect(prompts.join()).not.toContain('ZQ')
    expect(answers.flatMap(({ saved }) => listLabels(saved.compiled!.deck)).join()).toMatch(/^(?:moon,?)+$/)
  })

  it('shows the parts on the cover, but never all of them', async () => {
    const setImage = (name: string, ...blocks: string[]) =>
      createAnswer(['<!-- keep 2-3 -->', ...blocks].join('\n\n'), `image: ${name}.drawing.svg`)
    const revise = await open()
    const { deck, prompts } = await revise([
      setImage('parts'),
      setImage('c', createBlock('c', use('moon')), CORRECTION),
    ])

    expect(prompts[1]).toContain('shows a drawing of shared parts in a new way')
    expect(listLabels(deck)).toEqual(['luna', 'luna', 'luna'])
  })

  it("renames the model's own parts if the author's have their name", async () => {
    const unseen = [show('c', '\n\n![](other.svg)'), createSlide('Plain'), createBlock('c', use('moon'))]
    const edits = createEdits('keep 2-3', show('a'), createBlock('a', use('moon')), CORRECTION)
    const { deck } = await (await open(unseen))([edits])
    expect(listLabels(deck)).toEqual(['moon', 'luna'])
  })
})

it("renames a model's parts if only a hidden slide's drawing uses a file of their name", async () => {
  const files = { [PARTS]: createSvg(LIBRARY), 'c.drawing.svg': createSvg(use('moon')) }
  const revise = await openOutline([show('c', '\n\n<!-- slide: hide -->'), createSlide('Plain')], files)
  const { deck, text } = await revise([createEdits('keep 2', show('a'), createBlock('a', use('moon')), CORRECTION)])

  expect(listLabels(deck)).toEqual(['luna'])
  expect(text).not.toContain(PARTS)
})
