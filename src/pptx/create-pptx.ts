/**
 * Writes a PPTX file, in Node or in a browser. PptxGenJS creates the package: master, layouts, slides and notes. The
 * shapes are added here, because it can't position a placeholder per slide or colour a bullet, and it writes invalid
 * XML for a paragraph with several runs.
 */
import type { PackageParts } from './checksum.ts'
import type { SlideLayout } from './layouts.ts'
import type { PartContext } from './text-xml.ts'
import type { Box, PptxDeck, PptxSlide, PptxTheme, RasterImage, TextShape } from './types.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { unzipSync, zipSync } from 'fflate'
import PptxGenJS from 'pptxgenjs'
import { stripImageMetadata } from '../images/strip-metadata.ts'
import { addChecksum } from './checksum.ts'
import { assignPlaceholders, groupByLayout } from './layouts.ts'
import { editPart, repairPackage } from './package-parts.ts'
import {
  renderImage,
  renderLinkArea,
  renderPlaceholder,
  renderSlideNumber,
  renderTable,
  renderText,
} from './shape-xml.ts'
import { escapeXml, removeInvalidXml, renderFill } from './text-xml.ts'

const RELATIONSHIP_TYPES = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
/** ID 1 belongs to the shape tree. */
const FIRST_SHAPE_ID = 2
const MASTER_TITLE_BOX: Box = { x: 56, y: 48, width: 868, height: 44 }
const MASTER_BODY_BOX: Box = { x: 56, y: 112, width: 868, height: 388 }
const MASTER_NUMBER_BOX: Box = { x: 864, y: 520, width: 60, height: 20 }

interface PartContent {
  shapes: string[]
  background?: string
}

async function createPackage(deck: PptxDeck, layouts: SlideLayout[]): Promise<PackageParts> {
  const pptx = new PptxGenJS()
  const font = escapeXml(deck.theme.font)
  pptx.layout = 'LAYOUT_WIDE'
  pptx.theme = { headFontFace: escapeXml(deck.theme.titleFont ?? deck.theme.font), bodyFontFace: font }
  pptx.title = removeInvalidXml(deck.title)
  pptx.author = removeInvalidXml(deck.author ?? '')
  pptx.subject = removeInvalidXml(deck.subject ?? '')
  pptx.company = ''
  for (const { name } of layouts) pptx.defineSlideMaster({ title: name })
  const layoutNames = new Map(layouts.flatMap(({ name, slides }) => slides.map(slide => [slide, name] as const)))
  for (const slide of deck.slides) {
    const added = pptx.addSlide({ masterName: layoutNames.get(slide) })
    if (slide.notes) added.addNotes(removeInvalidXml(slide.notes))
  }
  const zip = (await pptx.write({ outputType: 'uint8array' })) as Uint8Array
  return unzipSync(zip, { filter: ({ name }) => !name.endsWith('/') })
}

/** Returns the image's path relative to a slide or layout. Identical images are stored once. */
function addMedia(parts: PackageParts, { format, bytes }: RasterImage): string {
  const stripped = stripImageMetadata(bytes)
  const path = `media/${bytesToHex(sha256(stripped)).slice(0, 16)}.${format}`
  parts[`ppt/${path}`] = stripped
  return `../${path}`
}

/** Adds shapes, a background and their relationships to a slide, a layout or the master. */
function fillPart(
  parts: PackageParts,
  path: string,
  deck: PptxDeck,
  render: (context: PartContext) => PartContent,
): void {
  const relationships: string[] = []
  const { shapes, background } = render({
    theme: deck.theme,
    language: deck.language,
    addRelationship(type, target) {
      // The IDs below 1000 are left to PptxGenJS.
      const id = `rId${1000 + relationships.length}`
      const mode = type === 'hyperlink' ? ' TargetMode="External"' : ''
      relationships.push(
        `<Relationship Id="${id}" Type="${RELATIONSHIP_TYPES}/${type}" Target="${escapeXml(target)}"${mode}/>`,
      )
      return id
    },
  })
  editPart(parts, path, '</p:spTree>', end => shapes.join('') + end)
  const backgroundXml = background ? `<p:bg><p:bgPr>${background}<a:effectLst/></p:bgPr></p:bg>` : ''
  editPart(parts, path, /(?:<p:bg>.*?<\/p:bg>)?<p:spTree>/s, () => `${backgroundXml}<p:spTree>`)
  editPart(parts, path.replace(/[^/]+$/, '_rels/$&.rels'), '</Relationships>', end => relationships.join('') + end)
}

function renderMaster(context: PartContext): PartContent {
  const { theme } = context
  const createSample = (box: Box, size: number): TextShape => ({
    type: 'text',
    role: 'other',
    box,
    paragraphs: [{ runs: [{ text: '', size, color: theme.text }] }],
  })
  return {
    background: renderFill(theme.background, theme),
    shapes: [
      renderPlaceholder(FIRST_SHAPE_ID, createSample(MASTER_TITLE_BOX, 34), context, { type: 'title', index: 0 }),
      renderPlaceholder(FIRST_SHAPE_ID + 1, createSample(MASTER_BODY_BOX, 22), context, { type: 'body', index: 1 }),
      renderSlideNumber(
        FIRST_SHAPE_ID + 2,
        { box: MASTER_NUMBER_BOX, size: 14, color: theme.mutedText },
        context,
        '‹#›',
      ),
    ],
  }
}

function renderLayout(parts: PackageParts, sample: PptxSlide, context: PartContext): PartContent {
  const shapes = [...assignPlaceholders(sample)].map(([shape, placeholder], index) =>
    renderPlaceholder(FIRST_SHAPE_ID + index, shape, context, placeholder),
  )
  if (sample.slideNumber)
    shapes.push(renderSlideNumber(FIRST_SHAPE_ID + shapes.length, sample.slideNumber, context, '‹#›'))
  if (!sample.backdrop) return { shapes, background: renderFill(sample.background, context.theme) }
  const id = context.addRelationship('image', addMedia(parts, { format: 'png', bytes: sample.backdrop }))
  return {
    shapes,
    background: `<a:blipFill><a:blip r:embed="${id}"/><a:stretch><a:fillRect/></a:stretch></a:blipFill>`,
  }
}

function renderSlide(parts: PackageParts, slide: PptxSlide, number: number, context: PartContext): PartContent {
  const placeholders = assignPlaceholders(slide)
  const shapes = slide.shapes.map((shape, index) => {
    const id = FIRST_SHAPE_ID + index
    if (shape.type === 'text') return renderText(id, shape, context, placeholders.get(shape))
    if (shape.type === 'table') return renderTable(id, shape, context)
    if (shape.type === 'link') return renderLinkArea(id, shape, context)
    return renderImage(id, shape, context.addRelationship('image', addMedia(parts, shape.image)))
  })
  if (slide.slideNumber)
    shapes.push(renderSlideNumber(FIRST_SHAPE_ID + shapes.length, slide.slideNumber, context, `${number}`))
  return { shapes }
}

function renderColorScheme({ text, background, mutedText, surface, accents }: PptxTheme): string {
  const accent = accents[0] ?? text
  const colors = [
    ...Object.entries({ dk1: text, lt1: background, dk2: mutedText, lt2: surface }),
    ...Array.from({ length: 6 }, (_, index) => [`accent${index + 1}`, accents[index] ?? mutedText]),
    ...Object.entries({ hlink: accent, folHlink: accent }),
  ].map(([name, color]) => `<a:${name}><a:srgbClr val="${color}"/></a:${name}>`)
  return `<a:clrScheme name="Podium">${colors.join('')}</a:clrScheme>`
}

export async function createPptx(deck: PptxDeck): Promise<Uint8Array> {
  const layouts = groupByLayout(deck.slides)
  const parts = await createPackage(deck, layouts)
  repairPackage(parts)
  editPart(parts, 'ppt/theme/theme1.xml', /<a:clrScheme.*?<\/a:clrScheme>/s, () => renderColorScheme(deck.theme))
  fillPart(parts, 'ppt/slideMasters/slideMaster1.xml', deck, renderMaster)
  // Layout 1 is PptxGenJS's blank one.
  for (const [index, { sample }] of layouts.entries())
    fillPart(parts, `ppt/slideLayouts/slideLayout${index + 2}.xml`, deck, context =>
      renderLayout(parts, sample, context),
    )
  for (const [index, slide] of deck.slides.entries()) {
    const number = index + 1
    fillPart(parts, `ppt/slides/slide${number}.xml`, deck, context => renderSlide(parts, slide, number, context))
    // PptxGenJS puts all lines of the notes into one paragraph.
    editPart(parts, `ppt/notesSlides/notesSlide${number}.xml`, /<a:t>[^<]*/g, text =>
      text.replaceAll('\r\n', '</a:t></a:r></a:p><a:p><a:r><a:t>'),
    )
  }
  // Images are already compressed.
  const entries = Object.entries(addChecksum(parts)).map(([path, bytes]) => [
    path,
    [bytes, { level: path.startsWith('ppt/media/') ? 0 : 6 }],
  ])
  return zipSync(Object.fromEntries(entries))
}
