import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import {
  animate,
  createPowerPoint,
  createSamplePowerPoint,
  writeBody,
  writeCell,
  writeFill,
  writeLines,
  writeParagraph,
  writePicture,
  writeRun,
  writeShape,
  writeTable,
} from './create-sample-powerpoint.ts'
import { importPowerPoint, importSlide, paintHalves } from './import-powerpoint.ts'

const NO_BULLET = '<a:buNone/>'
const MONOSPACE = '<a:latin typeface="Consolas"/>'
const PHOTO = { relationships: [['photo', 'image', 'photo.png']] }
const FILES = { 'photo.png': paintHalves('blue') }

const importBody = async (...paragraphs: string[]) =>
  (await importSlide({ shapes: [writeBody(paragraphs.join(''))] })).body

describe('slides', () => {
  it('writes a cover, and a section for each slide in the order of the show', async () => {
    const { markdown, omissions } = await importPowerPoint(createSamplePowerPoint())

    expect(markdown).toBe(
      '---\ntitle: "Pond life"\ndensity: "slides"\n---\n\n' +
        '## Frogs\n\n- Eggs hatch in spring\n- Tadpoles grow legs\n\n<!-- note:\nZQnote\n-->\n\n' +
        '## ZQhidden\n\n<!-- slide: hide -->\n',
    )
    expect(omissions).toEqual([])
  })

  it('takes the largest text of a first slide for the title, and the rest for the subtitle', async () => {
    const shapes = [
      writeShape(writeLines('Week 1'), { frame: [40, 150, 600, 30] }),
      writeShape(writeParagraph(writeRun('Pond life', '', 'sz="4000"')), { frame: [40, 220, 600, 60] }),
    ]
    const { markdown } = await importPowerPoint(createPowerPoint([{ shapes }]))

    expect(markdown).toContain('title: "Pond life"\nsubtitle: "Week 1"')
  })

  it('keeps a first slide that has more than a cover holds', async () => {
    const { markdown } = await importPowerPoint(
      createPowerPoint([{ title: 'Frogs', shapes: [writeBody(writeLines('Eggs'))] }]),
    )

    expect(markdown).toContain('## Frogs\n\n- Eggs')
  })

  it('takes the topmost short text for a missing title, and drops footers', async () => {
    const footer = writeShape(writeLines('Biology 101'), { placeholder: 'type="ftr"', frame: [40, 5, 300, 20] })
    const heading = writeShape(writeLines('Newts'), { frame: [40, 40, 600, 40] })
    const { markdown } = await importSlide({ title: '', shapes: [footer, writeBody(writeLines('Eggs')), heading] })

    expect(markdown).toMatch(/\n## Newts\n\n- Eggs\n$/)
  })

  it('takes the only text for a missing title, and lists a slide without any', async () => {
    const chapter = { shapes: [writeShape(writeLines('Newts'), { frame: [40, 250, 600, 40] })] }
    const untitled = { shapes: [writeBody(writeLines('Eggs', 'Larvae'))] }
    const { markdown, omissions } = await importPowerPoint(
      createPowerPoint([{ title: 'Pond life' }, chapter, untitled]),
    )

    expect(markdown).toContain('## Newts\n\n##\n')
    expect(omissions).toEqual([expect.stringContaining('3: slide without a title')])
  })

  it('leaves out and lists an empty slide', async () => {
    const { markdown, omissions } = await importPowerPoint(createPowerPoint([{}, { title: 'Pond life' }]))

    expect(markdown.trim()).toBe('---\ntitle: "Pond life"\ndensity: "slides"\n---')
    expect(omissions).toEqual(['1: slide that shows only its design'])
  })

  it('writes two bodies as columns, from left to right', async () => {
    const column = (x: number, text: string) =>
      writeShape(writeLines(text), { placeholder: 'idx="1"', frame: [x, 120, 300, 300] })
    const { body } = await importSlide({ shapes: [column(380, 'Toads'), column(40, 'Newts')] })

    expect(body).toBe(':::: columns\n\n::: column\n\n- Newts\n\n:::\n\n::: column\n\n- Toads\n\n:::\n\n::::')
  })
})

describe('text', () => {
  it("nests the master's bullets, and counts each level", async () => {
    const count = (text: string, level: number, type: string) =>
      writeParagraph(writeRun(text), level, `<a:buAutoNum ${type}/>`)
    const body = await importBody(
      count('Egg', 0, 'type="arabicPeriod" startAt="3"'),
      writeParagraph(writeRun('Jelly'), 1),
      count('Tadpole', 0, 'type="arabicPeriod" startAt="3"'),
      count('Gills', 1, 'type="alphaLcParenR"'),
      count('Tail', 1, 'type="alphaLcParenR"'),
    )

    expect(body).toBe('3. Egg\n   - Jelly\n4. Tadpole\n   - a) Gills\n   - b) Tail')
  })

  it('keeps the lines between empty ones together', async () => {
    const lines = ['Who?', 'Frogs', '', 'Where?', 'Ponds'].map(text => writeParagraph(writeRun(text), 0, NO_BULLET))

    expect(await importBody(...lines)).toBe('Who?<br>Frogs\n\nWhere?<br>Ponds')
  })

  it('writes monospace lines as code, unless they are sentences', async () => {
    const line = (text: string) => writeParagraph(writeRun(text, MONOSPACE), 0, NO_BULLET)

    expect(await importBody(line('if wet:'), line('    hop()'))).toBe('```\nif wet:\n    hop()\n```')
    expect(await importBody(line('Frogs hop when it is wet.'))).toBe('Frogs hop when it is wet.')
  })

  it('writes a formula as TeX, with the text around it', async () => {
    const square = '<m:sSup><m:e><m:r><m:t>𝑟</m:t></m:r></m:e><m:sup><m:r><m:t>2</m:t></m:r></m:sup></m:sSup>'
    const formula = `<a14:m><m:oMath>${square}</m:oMath></a14:m>`

    expect(await importBody(writeParagraph(writeRun('Grows with ') + formula + writeRun(' here')))).toBe(
      `- Grows with \${r}^{2}$ here`,
    )
  })

  it('applies the symbol font only to symbols', async () => {
    const run = writeRun('Egg \uF0E0 frog', '<a:sym typeface="Wingdings"/>')

    expect(await importBody(writeParagraph(run))).toBe('- Egg → frog')
  })

  it('keeps emphasis and links', async () => {
    const runs = `${writeRun('See ') + writeRun('this', '', 'b="1"') + writeRun(' ')}${writeRun('pond', '<a:hlinkClick r:id="web"/>')}`
    const { body } = await importSlide({
      shapes: [writeBody(writeParagraph(runs))],
      relationships: [['web', 'hyperlink', 'https://example.org/pond']],
    })

    expect(body).toBe('- See **this** [pond](https://example.org/pond)')
  })

  it('writes tables, with their merged cells', async () => {
    const cell = (text: string, attributes = '') => writeCell(writeLines(text), attributes)
    const importTable = async (head: string[]) =>
      (await importSlide({ shapes: [writeTable([head, [cell('Frog'), cell('4')]])] })).body

    expect(await importTable([cell('Animal'), cell('Legs')])).toBe('| Animal | Legs |\n| - | - |\n| Frog | 4 |')
    expect(await importTable([cell('Legs', 'gridSpan="2"'), cell('', 'hMerge="1"')])).toContain(
      '<th colspan="2">Legs</th>',
    )
  })
})

describe('pictures', () => {
  it('keeps alt text that the author wrote', async () => {
    const shapes = [writePicture([40, 120, 200, 100], 'r:embed="photo"', { alt: 'A frog' })]

    expect((await importSlide({ ...PHOTO, shapes }, FILES)).body).toBe('![A frog](1.png)')
  })

  it.each([
    ['drops and lists a logo in the corner', 20, 0],
    ['keeps a picture in the middle', 250, 4],
  ])('%s of every slide', async (_, y, kept) => {
    const slide = { ...PHOTO, title: 'Frogs', shapes: [writePicture([600, y, 100, 50], 'r:embed="photo"')] }
    const deck = createPowerPoint([{ title: 'Pond life' }, slide, slide, slide, slide], FILES)
    const { images, omissions } = await importPowerPoint(deck)

    expect(images).toHaveLength(kept)
    expect(omissions.filter(omission => omission.includes('logo'))).toHaveLength(4 - kept)
  })

  it('imports a slide that is stored as its background', async () => {
    const background = '<a:blipFill><a:blip r:embed="photo"/></a:blipFill>'

    expect((await importSlide({ ...PHOTO, title: '', background }, FILES)).body).toBe('![](1.png)')
  })

  it("shows a video's poster, and lists the video", async () => {
    const shapes = [writePicture([40, 120, 200, 100], 'r:embed="photo"', { media: '<a:videoFile/>' })]
    const { body, omissions } = await importSlide({ ...PHOTO, shapes }, FILES)

    expect(body).toBe('![](1.png)')
    expect(omissions).toEqual(['2: video or sound'])
  })
})

describe('animations', () => {
  const list = writeBody(writeLines('Egg', 'Tadpole'))

  it('reveals a list item by item', async () => {
    const { body } = await importSlide({ shapes: [list], effects: [animate('entr', 3, 0), animate('entr', 3, 1)] })

    expect(body).toBe('<!-- slide: incremental -->\n\n- Egg\n- Tadpole')
  })

  it('pauses before a shape that appears, and lists other effects', async () => {
    const answer = writeShape(writeLines('A frog'), { id: 7, frame: [40, 400, 300, 40] })
    const { body, omissions } = await importSlide({
      shapes: [answer, list],
      effects: [animate('emph', 3), animate('entr', 7)],
    })

    expect(body).toBe('- Egg\n- Tadpole\n\n<!-- slide: pause -->\n\nA frog')
    expect(omissions).toEqual(['2: animation other than an entrance'])
  })

  it('reveals each answer when its box leaves', async () => {
    const answers = ['Egg', 'Tadpole', 'Froglet', 'Frog']
    const shapes = answers.flatMap((text, index) => [
      writeShape(writeLines(text), { id: 10 + index, frame: [40, 200 + 50 * index, 300, 40] }),
      writeShape('', { id: 20 + index, frame: [40, 200 + 50 * index, 300, 40], fill: writeFill('000000') }),
    ])
    const { body } = await importSlide({
      shapes: [writeBody(writeLines('Name the stages')), ...shapes],
      effects: answers.map((_, index) => animate('exit', 20 + index)),
    })

    expect(body).toBe(['- Name the stages', ...answers].join('\n\n<!-- slide: pause -->\n\n'))
  })

  it('shows a picture with the box that leaves it, and then without', async () => {
    const picture = writePicture([100, 200, 200, 100], 'r:embed="photo"', { alt: 'A frog' })
    const cover = writeShape('', { id: 7, frame: [100, 200, 100, 100], fill: writeFill('000000') })
    const { body } = await importSlide({ ...PHOTO, shapes: [picture, cover], effects: [animate('exit', 7)] }, FILES)

    expect(body).toMatch(/from slide 2.*slide: pause.*A frog/s)
    expect(body.split('pause')[0]).not.toContain('frog')
  })

  it.each(['entr', 'exit'] as const)('keeps text that shows before or after its cover: %s', async type => {
    const cover = writeShape('', { id: 7, frame: [30, 110, 660, 300], fill: writeFill('000000') })
    const { body } = await importSlide({ shapes: [list, cover], effects: [animate(type, 7)] })

    expect(body).toBe('- Egg\n- Tadpole')
  })
})

describe('bad input', () => {
  it.each([
    ['this file is damaged', Buffer.from('Frogs')],
    ['has a password', Buffer.from('d0cf11e0a1b11ae1', 'hex')],
    ['has no slides', createPowerPoint([])],
    ['slide 1 is damaged', createPowerPoint([{ shapes: ['<p:sp>'] }])],
    ['slide 1 is damaged', createPowerPoint([{ title: 'Frogs' }], { 'slide1-notes.xml': '<p:notes' })],
    ['2001 slides, and the limit is 2000', createPowerPoint(Array.from({ length: 2001 }, () => ({})))],
  ])('says: %s', async (message, bytes) => {
    await expect(importPowerPoint(bytes)).rejects.toThrow(message)
  })
})
