/** What a slide doesn't show starts with `ZQ`, or is red. */
import type { SampleSlide } from './create-sample-powerpoint.ts'
import { Buffer } from 'node:buffer'
import { crc32 } from 'node:zlib'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '#compiler'
import {
  createPowerPoint,
  NAMESPACES,
  writeBody,
  writeCell,
  writeFill,
  writeFrame,
  writeLines,
  writeParagraph,
  writePicture,
  writeRun,
  writeShape,
  writeTable,
} from './create-sample-powerpoint.ts'
import { importPowerPoint, importSlide, paintHalves } from './import-powerpoint.ts'

type Frame = Parameters<typeof writeFrame>[0]

const FRAME: Frame = [100, 300, 300, 40]
const AROUND: Frame = [80, 280, 400, 100]
const FILES = {
  'white.png': paintHalves('white'),
  'blue.png': paintHalves('blue'),
  'half.png': paintHalves('blue', 'red'),
}
const relationships = ['white', 'blue', 'half'].map(name => [name, 'image', `${name}.png`])

const writeText = (properties = '', frame = FRAME, text = 'ZQ answer') =>
  writeShape(writeParagraph(writeRun(text, properties)), { frame })
const writeBox = (color: string, frame = AROUND) => writeShape('', { frame, fill: writeFill(color) })
const writeGroup = (shape: string, attributes = '', frame: Frame = [0, 0, 720, 540]) =>
  `<p:grpSp><p:nvGrpSpPr><p:cNvPr id="8" ${attributes}/></p:nvGrpSpPr><p:grpSpPr>${writeFrame(frame, 'a:xfrm', '<a:chOff x="0" y="0"/><a:chExt cx="9144000" cy="6858000"/>')}</p:grpSpPr>${shape}</p:grpSp>`

function writeInk(frame: Frame): string {
  const ink = `<p:contentPart>${writeFrame(frame, 'p:xfrm')}</p:contentPart>`
  return `<AlternateContent><Choice>${ink}</Choice><Fallback>${writePicture(frame, 'r:embed="blue"')}</Fallback></AlternateContent>`
}

/** Returns the slides without their notes, and the reading view. */
function publish(markdown: string): string {
  const options = { file: 'pond.md' }
  const slides = compile(markdown, options).text.replaceAll(/^<!--\n[\s\S]*?\n-->$/gm, '')
  expect(slides).toContain('# Pond life')

  return slides + JSON.stringify(buildReadingView(markdown, options))
}

describe("text that a slide doesn't show", () => {
  const whiteFormula = `<a14:m><m:oMath><m:r><m:t>x=</m:t></m:r><m:r><a:rPr>${writeFill('bg1')}</a:rPr><m:t>ZQ</m:t></m:r></m:oMath></a14:m>`

  it.each<[string, SampleSlide]>([
    ['under a box', { shapes: [writeText(), writeBox('000000')] }],
    ['under a white box', { shapes: [writeText(), writeBox('bg1')] }],
    ['under a box in a group', { shapes: [writeText(), writeGroup(writeBox('000000'))] }],
    [
      'under two boxes',
      { shapes: [writeText(), writeBox('bg1', [80, 280, 60, 100]), writeBox('bg1', [140, 280, 300, 100])] },
    ],
    ['beside the slide', { shapes: [writeText('', [730, 300, 300, 40])] }],
    ['in a frame that only touches the slide', { shapes: [writeText('', [-290, 300, 300, 40])] }],
    ['in a group that moves it off the slide', { shapes: [writeGroup(writeText(), '', [0, 300, 720, 540])] }],
    ['in a hidden shape', { shapes: [writeShape(writeLines('ZQ'), { frame: FRAME, isHidden: true })] }],
    ['in a hidden group', { shapes: [writeGroup(writeText(), 'hidden="1"')] }],
    ['without a fill', { shapes: [writeText('<a:noFill/>')] }],
    ['transparent', { shapes: [writeText(writeFill('000000', '<a:alpha val="0"/>'))] }],
    ['tiny', { shapes: [writeBody(writeParagraph(writeRun('ZQ', '', 'sz="100"')))] }],
    [
      'white, in a sentence',
      { shapes: [writeBody(writeParagraph(writeRun('It is ') + writeRun('ZQ', writeFill('FFFFFF'))))] },
    ],
    ['white, in a formula', { shapes: [writeBody(writeParagraph(whiteFormula))] }],
    ["in the theme's background colour", { shapes: [writeText(writeFill('bg1'))] }],
    ['black, where the layout swaps the colours', { layout: 'dark', shapes: [writeText(writeFill('000000'))] }],
    ["in the slide's own colour", { background: writeFill('FFEE99'), shapes: [writeText(writeFill('FFEE99'))] }],
    ['in the colour of a box behind it', { shapes: [writeBox('000000'), writeText()] }],
    ["in the colour of the layout's band", { shapes: [writeText(writeFill('002060'), [100, 490, 300, 40])] }],
    ['highlighted in black', { shapes: [writeText('<a:highlight><a:srgbClr val="000000"/></a:highlight>')] }],
    ["in its cell's colour", { shapes: [writeTable([[writeCell(writeLines('ZQ'), '', writeFill('000000'))]])] }],
    ['in a comment', { relationships: [['comment', 'comments', 'comments.xml']] }],
  ])('is left out and listed: %s', async (_, slide) => {
    const { markdown, omissions } = await importSlide(slide, { 'comments.xml': '<cmLst><text>ZQ</text></cmLst>' })

    expect(markdown + omissions.join()).not.toContain('ZQ')
    expect(omissions).not.toEqual([])
  })

  it.each<[string, string[]]>([
    [
      'with a box on one word',
      [writeBody(writeLines('The pond belongs to ZQ since May')), writeBox('000000', [225, 124, 35, 24])],
    ],
    [
      'under a picture',
      [
        writeShape(writeLines('ZQ answer'), { frame: FRAME, placeholder: 'idx="1"' }),
        writePicture(AROUND, 'r:embed="blue"'),
      ],
    ],
    [
      'under a thick line',
      [
        writeBody(writeLines('ZQ answer')),
        writeShape('', { frame: [40, 132, 300, 0], fill: `<a:ln w="381000">${writeFill('000000')}</a:ln>` }),
      ],
    ],
    ['under ink', [writeBody(writeLines('ZQ answer')), writeInk([40, 110, 300, 50])]],
    ['white on a white picture', [writePicture(AROUND, 'r:embed="white"'), writeText(writeFill('FFFFFF'))]],
    ['partly off the slide', [writeText('', [640, 300, 300, 40], 'The answer is ZQ')]],
  ])("goes in a hidden range if it can't be told: %s", async (_, shapes) => {
    const { markdown, body, omissions } = await importSlide({ relationships, shapes }, FILES)

    expect(body).toMatch(/hide start[^<]*ZQ[^<]*<!-- slide: hide end/)
    expect(omissions.join()).toContain('hidden range')
    expect(publish(markdown)).not.toContain('ZQ')
  })

  it("leaves out of SmartArt's labels what it doesn't show", async () => {
    const graphic = '<a:graphic><a:graphicData uri="/diagram"><relIds r:dm="data"/></a:graphicData></a:graphic>'
    const boxes = [
      writeText('', [0, 0, 200, 40], 'Spawn'),
      writeText(writeFill('FFFFFF'), [0, 50, 200, 40]),
      writeText('', [0, 300, 200, 40]),
    ]
    const { markdown } = await importSlide(
      {
        shapes: [`<p:graphicFrame>${writeFrame([100, 300, 300, 400], 'p:xfrm')}${graphic}</p:graphicFrame>`],
        relationships: ['data', 'drawing'].map(name => [name, 'diagramData', `${name}.xml`]),
      },
      {
        'data.xml': '<dataModel><dataModelExt relId="drawing"/></dataModel>',
        'drawing.xml': `<drawing ${NAMESPACES}><spTree>${boxes.join('')}</spTree></drawing>`,
      },
    )

    expect(publish(markdown)).toContain('Spawn')
    expect(publish(markdown)).not.toContain('ZQ')
  })

  it('leaves out what a merged cell covers', async () => {
    const row = [writeCell(writeLines('Legs'), 'gridSpan="2"'), writeCell(writeLines('ZQ'), 'hMerge="1"')]

    expect((await importSlide({ shapes: [writeTable([row])] })).markdown).not.toContain('ZQ')
  })

  it.each<[string, SampleSlide]>([
    ['on a dark layout', { layout: 'dark', shapes: [writeText('', FRAME, 'Shown')] }],
    ["on the layout's band", { shapes: [writeText(writeFill('FFFFFF'), [100, 490, 300, 40], 'Shown')] }],
    ['on a dark box', { shapes: [writeBox('000000'), writeText(writeFill('FFFFFF'), FRAME, 'Shown')] }],
    [
      'on a dark background picture',
      {
        background: '<a:blipFill><a:blip r:embed="blue"/></a:blipFill>',
        shapes: [writeText(writeFill('FFFFFF'), FRAME, 'Shown')],
      },
    ],
    [
      'beside a picture in its frame',
      { shapes: [writeBody(writeLines('Shown')), writePicture([400, 120, 200, 100], 'r:embed="blue"')] },
    ],
  ])('keeps text that it does show: %s', async (_, slide) => {
    expect(publish((await importSlide({ ...slide, relationships }, FILES)).markdown)).toContain('Shown')
  })
})

describe('pictures and paths', () => {
  it.each([
    ['cropped', writePicture([100, 200, 100, 100], 'r:embed="half"', { crop: 'r="50000"' })],
    ['beyond the edge', writePicture([620, 200, 200, 100], 'r:embed="half"')],
  ])('removes pixels that are %s', async (_, picture) => {
    const { images } = await importSlide({ relationships, shapes: [picture] }, FILES)
    const image = await loadImage(images[0]!)
    const context = createCanvas(image.width, image.height).getContext('2d')
    context.drawImage(image, 0, 0)

    expect(images).toHaveLength(1)
    expect(context.canvas.data().toString('hex')).toBe('0000ffff'.repeat(100 * 100))
  })

  it('removes metadata', async () => {
    const png = FILES['blue.png']
    const chunk = Buffer.from('\0\0\0\x09tEXtAuthor\0ZQ....')
    chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4)
    const tagged = Buffer.concat([png.subarray(0, 33), chunk, png.subarray(33)])
    const shapes = [writePicture(FRAME, 'r:embed="blue"')]
    const { images } = await importSlide({ relationships, shapes }, { 'blue.png': tagged })

    expect(Buffer.from(images[0]!).toString('latin1')).not.toContain('ZQ')
  })

  it.each([String.raw`C:\Users\ZQ\frog`, '/Users/ZQ/frog', 'ZQ.jpg', 'A ZQ\n\nDescription automatically generated'])(
    'drops the alt text %j',
    async alt => {
      const { body } = await importSlide(
        { relationships, shapes: [writePicture(FRAME, 'r:embed="blue"', { alt })] },
        FILES,
      )

      expect(body).toBe('![](1.png)')
    },
  )

  it('drops the paths of links and linked pictures', async () => {
    const { body, omissions } = await importSlide({
      shapes: [
        writeBody(writeParagraph(writeRun('Data', '<a:hlinkClick r:id="file"/>'))),
        writePicture(FRAME, 'r:link="file"'),
      ],
      relationships: [['file', 'hyperlink', 'file:///C:/ZQ/frog.png']],
    })

    expect(body).toBe('- Data')
    expect(omissions).toEqual(['2: linked picture'])
  })
})

describe('notes and hidden slides', () => {
  const MARKUP = ['--> ZQa', '--!> ZQb', '<!-- slide: hide end --> ZQc', '```', '## ZQd', '---', '$$ ZQe', '%% ZQf']

  it('imports them, and keeps them private whatever they contain', async () => {
    const { markdown } = await importPowerPoint(
      createPowerPoint([
        { title: 'ZQfirst', isHidden: true },
        { title: 'Pond life', notes: 'ZQcover' },
        { title: 'Frogs', shapes: [writeBody(writeLines('Eggs'))], notes: MARKUP.join('\n') },
        { title: 'ZQtitle', isHidden: true, shapes: [writeBody(writeLines(...MARKUP))], notes: 'ZQnote' },
        { isHidden: true, shapes: [writeBody(writeLines('ZQuntitled', 'ZQsecond'))] },
        { title: 'Toads', shapes: [writeBody(writeLines('Warts'))] },
      ]),
    )
    const published = publish(markdown)

    for (const marker of ['ZQfirst', 'ZQcover', 'ZQf', 'ZQtitle', 'ZQnote', 'ZQuntitled'])
      expect(markdown).toContain(marker)
    expect(published).not.toContain('ZQ')
    expect(published).toMatch(/Eggs.*Warts/)
  })

  it('keeps text that looks like a directive as text', async () => {
    const lines = ['<!-- slide: hide -->', 'Note: wet', 'Speaker notes: damp', '%% mud %%', '{{ reeds }}', '???']
    const paragraphs = lines.map(line => writeParagraph(writeRun(line), 0, '<a:buNone/>'))
    const published = publish((await importSlide({ shapes: [writeBody(paragraphs.join(''))] })).markdown)

    for (const word of ['slide: hide', 'wet', 'damp', 'mud', 'reeds']) expect(published).toContain(word)
  })
})
