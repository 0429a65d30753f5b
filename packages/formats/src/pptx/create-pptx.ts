/**
 * Writes a PPTX file, in Node or in a browser. PptxGenJS creates the package: master, layouts, slides and notes. The
 * shapes are added here, because it can't position a placeholder per slide or colour a bullet, and it writes invalid
 * XML for a paragraph with several runs.
 */
import type { PackageParts } from './checksum.ts'
import type { StandardLayout, Surface } from './layouts.ts'
import type { PartContext } from './text-xml.ts'
import type { Box, MediaFile, PptxDeck, PptxSlide, PptxTheme } from './types.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { unzipSync, zipSync } from 'fflate'
import PptxGenJS from 'pptxgenjs'
import { stripMediaMetadata } from '../images/strip-metadata.ts'
import { addChecksum } from './checksum.ts'
import {
  assignPlaceholders,
  chooseLayout,
  findColourSample,
  findMasterSurface,
  isSameSurface,
  MASTER_PLACEHOLDERS,
  STANDARD_LAYOUTS,
} from './layouts.ts'
import { declareExtension, editPart, repairPackage } from './package-parts.ts'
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
const MEDIA_RELATIONSHIP = 'http://schemas.microsoft.com/office/2007/relationships/media'
/** ID 1 belongs to the shape tree. */
const FIRST_SHAPE_ID = 2
const MASTER_NUMBER_BOX: Box = { x: 864, y: 520, width: 60, height: 20 }

interface PartContent {
  shapes: string[]
  background?: string
}

async function createPackage(deck: PptxDeck): Promise<PackageParts> {
  const pptx = new PptxGenJS()
  const font = escapeXml(deck.theme.font)
  pptx.layout = 'LAYOUT_WIDE'
  pptx.theme = { headFontFace: escapeXml(deck.theme.titleFont ?? deck.theme.font), bodyFontFace: font }
  pptx.title = removeInvalidXml(deck.title)
  pptx.author = removeInvalidXml(deck.author ?? '')
  pptx.subject = removeInvalidXml(deck.subject ?? '')
  pptx.company = ''
  // PptxGenJS always creates the first layout.
  for (const { name } of STANDARD_LAYOUTS.slice(1)) pptx.defineSlideMaster({ title: name })
  for (const slide of deck.slides) {
    const layout = chooseLayout(slide)
    const added = pptx.addSlide(layout === STANDARD_LAYOUTS[0] ? undefined : { masterName: layout.name })
    if (slide.notes) added.addNotes(removeInvalidXml(slide.notes))
  }
  const zip = (await pptx.write({ outputType: 'uint8array' })) as Uint8Array
  return unzipSync(zip, { filter: ({ name }) => !name.endsWith('/') })
}

/** Returns the file's path relative to a slide or layout. Identical files are stored once. */
function addMedia(parts: PackageParts, { format, bytes }: MediaFile): string {
  const stripped = stripMediaMetadata(bytes)
  const path = `media/${bytesToHex(sha256(stripped)).slice(0, 16)}.${format}`
  parts[`ppt/${path}`] = stripped
  declareExtension(parts, format, `${format === 'mp4' || format === 'webm' ? 'video' : 'image'}/${format}`)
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
    addMedia: file => addMedia(parts, file),
    addRelationship(type, target) {
      // The IDs below 1000 are left to PptxGenJS.
      const id = `rId${1000 + relationships.length}`
      const mode = type === 'hyperlink' ? ' TargetMode="External"' : ''
      const uri = type === 'media' ? MEDIA_RELATIONSHIP : `${RELATIONSHIP_TYPES}/${type}`
      relationships.push(`<Relationship Id="${id}" Type="${uri}" Target="${escapeXml(target)}"${mode}/>`)
      return id
    },
  })
  editPart(parts, path, '</p:spTree>', end => shapes.join('') + end)
  const backgroundXml = background ? `<p:bg><p:bgPr>${background}<a:effectLst/></p:bgPr></p:bg>` : ''
  editPart(parts, path, /(?:<p:bg>.*?<\/p:bg>)?<p:spTree>/s, () => `${backgroundXml}<p:spTree>`)
  editPart(parts, path.replace(/[^/]+$/, '_rels/$&.rels'), '</Relationships>', end => relationships.join('') + end)
}

function renderSurface({ background, backdrop }: Surface, context: PartContext): string {
  if (!backdrop) return renderFill(background, context.theme)
  const id = context.addRelationship('image', context.addMedia({ format: 'png', bytes: backdrop }))
  return `<a:blipFill><a:blip r:embed="${id}"/><a:stretch><a:fillRect/></a:stretch></a:blipFill>`
}

/** Inherits the background where possible, so that another theme replaces it. */
function renderOwnSurface(surface: Surface, inherited: Surface, context: PartContext): string | undefined {
  return isSameSurface(surface, inherited) ? undefined : renderSurface(surface, context)
}

function renderNumberPlaceholder(id: number, color: string, context: PartContext): string {
  return renderSlideNumber(id, { box: MASTER_NUMBER_BOX, size: 14, color }, context, '‹#›')
}

function renderMaster(surface: Surface, context: PartContext): PartContent {
  const { text, mutedText } = context.theme
  const shapes = MASTER_PLACEHOLDERS.map((placeholder, index) =>
    renderPlaceholder(FIRST_SHAPE_ID + index, placeholder, { color: text, hasBullets: index > 0 }, context),
  )
  shapes.push(renderNumberPlaceholder(FIRST_SHAPE_ID + shapes.length, mutedText, context))
  return { shapes, background: renderSurface(surface, context) }
}

/** `sample` is a slide on the layout's own surface. It provides a text colour that is readable there. */
function renderLayout(layout: StandardLayout, sample: PptxSlide | undefined, context: PartContext): string[] {
  const [sampleText] = sample ? assignPlaceholders(sample).keys() : []
  const color = sampleText?.paragraphs[0]?.runs[0]?.color
  const { text, mutedText } = context.theme
  const shapes = [layout.title ?? [], layout.bodies].flat().map((placeholder, index) => {
    const style = { color: color ?? text, hasBullets: placeholder.type === 'obj' }
    return renderPlaceholder(FIRST_SHAPE_ID + index, placeholder, style, context)
  })
  return [...shapes, renderNumberPlaceholder(FIRST_SHAPE_ID + shapes.length, color ?? mutedText, context)]
}

function renderSlide(slide: PptxSlide, number: number, context: PartContext): string[] {
  const placeholders = assignPlaceholders(slide)
  const shapes = slide.shapes.map((shape, index) => {
    const id = FIRST_SHAPE_ID + index
    if (shape.type === 'text') return renderText(id, shape, context, placeholders.get(shape))
    if (shape.type === 'table') return renderTable(id, shape, context)
    return shape.type === 'link' ? renderLinkArea(id, shape, context) : renderImage(id, shape, context)
  })
  if (slide.slideNumber)
    shapes.push(renderSlideNumber(FIRST_SHAPE_ID + shapes.length, slide.slideNumber, context, `${number}`))
  return shapes
}

/** Fills the master and the layouts, and returns each layout's surface. */
function fillLayouts(parts: PackageParts, deck: PptxDeck): Map<StandardLayout, Surface> {
  const master = findMasterSurface(deck.slides, deck.theme.background)
  fillPart(parts, 'ppt/slideMasters/slideMaster1.xml', deck, context => renderMaster(master, context))
  const surfaces = STANDARD_LAYOUTS.map((layout, index) => {
    const path = `ppt/slideLayouts/slideLayout${index + 1}.xml`
    const sample = findColourSample(deck.slides, layout)
    fillPart(parts, path, deck, context => ({
      shapes: renderLayout(layout, sample, context),
      background: renderOwnSurface(sample ?? master, master, context),
    }))
    editPart(parts, path, ' userDrawn="1"', () => '')
    editPart(parts, path, '<p:sldLayout ', tag => `${tag}type="${layout.type}" `)
    editPart(parts, path, /<p:cSld[^>]*>/, () => `<p:cSld name="${layout.name}">`)
    return [layout, sample ?? master] as const
  })
  return new Map(surfaces)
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
  const parts = await createPackage(deck)
  repairPackage(parts)
  editPart(parts, 'ppt/theme/theme1.xml', /<a:clrScheme.*?<\/a:clrScheme>/s, () => renderColorScheme(deck.theme))
  // Without these, Chinese, Japanese, Korean, Arabic and Hebrew text ignores the deck's font.
  if (deck.theme.isOwnFont) {
    editPart(parts, 'ppt/theme/theme1.xml', /<a:latin (typeface="[^"]*")[^>]*>.*?(?=<\/a:m\w+Font>)/gs, (_, typeface) =>
      ['latin', 'ea', 'cs'].map(script => `<a:${script} ${typeface}/>`).join(''),
    )
  }
  const surfaces = fillLayouts(parts, deck)
  for (const [index, slide] of deck.slides.entries()) {
    const number = index + 1
    fillPart(parts, `ppt/slides/slide${number}.xml`, deck, context => ({
      shapes: renderSlide(slide, number, context),
      background: renderOwnSurface(slide, surfaces.get(chooseLayout(slide))!, context),
    }))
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
