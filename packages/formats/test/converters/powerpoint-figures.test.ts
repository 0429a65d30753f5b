import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { createFigureDeck } from '../../src/converters/powerpoint/figures/create-figure-deck.ts'
import { PNG } from '../pptx/create-slides.ts'
import { NAMESPACES, renderRelationships } from '../pptx/create-template.ts'
import {
  createDrawnDeck,
  drawArrow,
  drawFlow,
  drawGraphic,
  drawPicture,
  drawShape,
  groupDeck,
} from './create-figure-slides.ts'

const BODY = drawShape([40, 100, 300, 100], { text: 'Frogs breathe through their skin', placeholder: 'idx="17"' })
const PHOTO = drawPicture([400, 100, 200, 200], 'r:embed="photo"')
const IMAGES = [
  ['photo', 'image', '/ppt/media/logo.png'],
  ['plot', 'image', '/plot.emf'],
]

const groupShapes = (...shapes: string[]) => groupDeck(createDrawnDeck([{ shapes, relationships: IMAGES }]))

describe('grouping', () => {
  it('joins boxes, an arrow and a nearby label, and leaves other text', () => {
    const near = drawShape([150, 355, 100, 20], { text: 'hatches' })
    const far = drawShape([500, 480, 200, 20], { text: 'Source: the pond' })
    const { figures, rest, omissions } = groupShapes(BODY, near, ...drawFlow(50, 300), far)

    expect(figures.map(({ labels }) => labels)).toEqual([['Egg', 'Tadpole', 'hatches']])
    expect(rest.map(({ text }) => text)).toEqual(['Frogs breathe through their skin', 'Source: the pond'])
    expect(omissions).toEqual([])
  })

  it('decodes the symbols of a label', () => {
    const shapes = drawFlow(50, 300, 'x\uF0AC3').map(shape =>
      shape.replace('sz="1400"/>', '><a:sym typeface="Symbol"/></a:rPr>'),
    )
    expect(groupShapes(...shapes).figures[0]!.labels).toEqual(['x←3', 'Tadpole'])
  })

  it('keeps distant drawings apart', () => {
    const { figures } = groupShapes(...drawFlow(50, 150), ...drawFlow(50, 400, 'Froglet', 'Frog'))
    expect(figures.map(({ labels }) => labels.join())).toEqual(['Egg,Tadpole', 'Froglet,Frog'])
  })

  it.each([
    ['another picture', [PHOTO, drawPicture([500, 200, 200, 200], 'r:embed="photo"')]],
    ['a box', [PHOTO, drawShape([450, 150, 50, 20], { fill: '000000' })]],
    ['a label', [PHOTO, drawShape([450, 150, 50, 20], { text: 'Gills' })]],
    [
      'a filled title',
      [PHOTO, drawShape([0, 80, 720, 60], { text: 'Hi', fill: '000000', placeholder: 'type="title"' })],
    ],
    ['a mask', [drawPicture([0, 0, 99, 99], 'r:embed="photo"', { geometry: 'star5' })]],
    ['a rotation', [PHOTO.replace('<a:xfrm>', '<a:xfrm rot="5400000">')]],
    ['transparency', [PHOTO.replace('"photo"/>', '"photo"><a:alphaModFix amt="0"/></a:blip>')]],
    ['a format for print', [drawPicture([0, 0, 99, 99], 'r:embed="plot"')]],
  ])('draws a picture with %s', (_, shapes) => {
    const { figures, rest } = groupShapes(...shapes)
    expect(figures).toHaveLength(1)
    expect(rest.map(({ kind }) => kind)).not.toContain('picture')
  })

  it.each([
    ['a picture and its caption', [PHOTO, drawShape([400, 300, 200, 20], { text: 'A newt' })]],
    ['pictures side by side', [PHOTO, drawPicture([200, 100, 200, 200], 'r:embed="photo"')]],
    ['a note in a box', [drawShape([50, 300, 200, 50], { text: 'Remember', fill: 'FFFF00' })]],
    ['a panel behind the text', [drawShape([30, 90, 320, 120], { fill: 'EEEEEE' }), BODY]],
  ])('makes no figure of %s', (_, shapes) => {
    const { figures, rest } = groupShapes(...shapes)
    expect(figures).toEqual([])
    expect(rest).toHaveLength(shapes.length)
  })

  it.each([
    ['an arrow', drawArrow([300, 120, 60, 0])],
    ['a brace', drawShape([400, 100, 20, 100], { geometry: 'rightBrace', fill: '000000' })],
  ])('reports %s at the text, and keeps its label as text', (_, mark) => {
    const { figures, rest, omissions } = groupShapes(BODY, mark, drawShape([385, 110, 100, 20], { text: 'Learn this' }))

    expect(figures).toEqual([])
    expect(rest.map(({ text }) => text)).toContain('Learn this')
    expect(omissions).toEqual(['arrow, brace or other mark at the text'])
  })

  it.each([
    ['beside text', [BODY, PHOTO, drawPicture([400, 350, 200, 100], 'r:embed="photo"')], 1],
    ['above each other', [PHOTO, drawPicture([400, 350, 200, 100], 'r:embed="photo"')], 1],
    ['unless they are a row of their own', [PHOTO, drawPicture([50, 100, 200, 200], 'r:embed="photo"')], 0],
  ])('joins pictures %s', (_, shapes, count) => {
    const deck = createDrawnDeck([{ shapes, relationships: IMAGES }])

    expect(groupDeck(deck, true).figures).toHaveLength(count)
    expect(groupDeck(deck, false).figures).toEqual([])
  })

  it('keeps a picture that appears later out of the figure around it', () => {
    const answer = drawPicture([400, 320, 200, 50], 'r:embed="answer"').replace('id="4"', 'id="9"')
    const shapes = [PHOTO, answer, drawPicture([400, 400, 200, 100], 'r:embed="photo"')]
    const { figures } = groupDeck(createDrawnDeck([{ shapes, lateId: 9, relationships: IMAGES }]), true)

    expect(figures.map(({ xml }) => xml.includes('answer'))).toEqual([false])
  })

  it("reads SmartArt's labels from its drawing, unless something is in front", () => {
    const smartArt = drawGraphic([50, 50, 300, 300], 'diagram', '<relIds r:dm="data"/>')
    const relationships = [
      ['data', 'diagramData', '/data.xml'],
      ['drawing', 'diagramDrawing', '/drawing.xml'],
    ]
    const covered = [smartArt, drawShape([60, 60, 50, 50], { fill: '000000' })]
    const slides = [[smartArt], covered].map(shapes => ({ shapes, relationships }))
    const parts = {
      'data.xml': `<dataModel ${NAMESPACES}><a:p><a:t>Unused</a:t></a:p><dataModelExt relId="drawing"/></dataModel>`,
      'drawing.xml': `<drawing ${NAMESPACES}><spTree>${drawShape([0, 0, 99, 50], { text: 'Spawn' })}</spTree></drawing>`,
    }

    expect(groupDeck(createDrawnDeck(slides, parts)).figures.map(({ labels }) => labels)).toEqual([['Spawn'], []])
  })
})

describe('the copy for LibreOffice', () => {
  it('has only the figure', () => {
    const link = '<p:cNvPr id="2" name=""><a:hlinkClick r:id="link" action="ppaction://macro?name=ZQrun"/></p:cNvPr>'
    const shapes = [
      drawShape([40, 250, 300, 100], { text: 'ZQbody', fill: 'EEEEEE', placeholder: 'idx="17"' }),
      ...drawFlow(50, 300).map(shape => shape.replace('<p:cNvPr id="2" name=""/>', link)),
      drawShape([60, 310, 50, 20], { text: 'ZQhidden' }).replace('name=""', '$& hidden="1"'),
      drawPicture([60, 340, 50, 50], 'r:link="linked"'),
      drawPicture([120, 340, 50, 50], 'r:embed="disguised"'),
      drawGraphic([180, 340, 50, 50], 'ole', `<p:oleObj r:id="object">${PHOTO}</p:oleObj>`),
      drawGraphic([240, 340, 50, 50], 'chart', '<chart r:id="chart"/>'),
    ]
    const relationships = [
      ...IMAGES,
      ['link', 'hyperlink', 'https://example.org/ZQlink'],
      ['linked', 'image', 'file:///ZQfolder/photo.png'],
      ['disguised', 'image', '/disguised.png'],
      ['object', 'oleObject', '/object.bin'],
      ['chart', 'chart', '/chart.xml'],
      ['notes', 'notesSlide', '/notes.xml'],
      ['comments', 'comments', '/notes.xml'],
    ]
    const parts = {
      'plot.emf': '\x01\0\0\0ZQunused',
      'disguised.png': '<svg><image href="ZQneighbour.png"/></svg>',
      'object.bin': 'ZQobject',
      'notes.xml': '<notes>ZQnotes</notes>',
      'chart.xml': `<chartSpace ${NAMESPACES}><v>Newts</v><externalData r:id="book"/></chartSpace>`,
      '_rels/chart.xml.rels': renderRelationships(['book', 'package', '/book.xlsx']),
      'book.xlsx': 'ZQworkbook',
    }

    const { presentation, figures } = groupDeck(createDrawnDeck([{ shapes, relationships }], parts))
    const { bytes, pages } = createFigureDeck(presentation, figures, () => PNG)
    const content = Object.values(unzipSync(bytes)).map(part => strFromU8(part, true))

    expect(content.join()).toMatch(/Tadpole/)
    expect(content.join()).toMatch(/Newts/)
    expect(content.join().match(/ZQ\w*|External|oleObj|Logo/g)).toBeNull()
    expect(pages).toMatchObject([{ lacksImage: true }])
  })

  it('has one backdrop for slides that look alike', () => {
    const slides = ['FFFFFF', '000000', 'FFFFFF'].map(background => ({ shapes: drawFlow(50, 300), background }))
    const { presentation, figures } = groupDeck(createDrawnDeck(slides))
    const { pages } = createFigureDeck(presentation, figures, () => PNG)

    expect(pages.map(({ backdrop, page }) => [backdrop, page])).toEqual([
      [1, 2],
      [3, 4],
      [1, 5],
    ])
  })
})
