/** Builds PowerPoint files. A slide is 720 × 540 points, and everything that must stay private starts with `ZQ`. */
import { strToU8, zipSync } from 'fflate'

type Frame = [x: number, y: number, width: number, height: number]

export interface SampleSlide {
  title?: string
  shapes?: string[]
  notes?: string
  isHidden?: boolean
  /** A fill. */
  background?: string
  /** Written by `animate`. */
  effects?: string[]
  /** Each is an ID, a type and a target. */
  relationships?: string[][]
  /** Its layout has a dark band at the bottom, or swaps the theme's black and white. */
  layout?: 'content' | 'dark'
}

interface ShapeOptions {
  id?: number
  frame?: Frame
  /** The attributes of `p:ph`. */
  placeholder?: string
  fill?: string
  isHidden?: boolean
}

const SCHEMAS = 'http://schemas.openxmlformats.org'
export const NAMESPACES = [
  `xmlns:a="${SCHEMAS}/drawingml/2006/main"`,
  `xmlns:p="${SCHEMAS}/presentationml/2006/main"`,
  `xmlns:r="${SCHEMAS}/officeDocument/2006/relationships"`,
  `xmlns:m="${SCHEMAS}/officeDocument/2006/math"`,
  'xmlns:a14="http://schemas.microsoft.com/office/drawing/2010/main"',
].join(' ')

const escapeXml = (text: string) => text.replaceAll(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`)

export function writeFrame(frame: Frame, name = 'a:xfrm', members = ''): string {
  const [x, y, width, height] = frame.map(length => length * 12_700)
  return `<${name}><a:off x="${x}" y="${y}"/><a:ext cx="${width}" cy="${height}"/>${members}</${name}>`
}

/** Takes `RRGGBB`, or a theme's name for a colour. */
export function writeFill(color: string, modifiers = ''): string {
  const name = /^[\dA-F]{6}$/.test(color) ? 'a:srgbClr' : 'a:schemeClr'
  return `<a:solidFill><${name} val="${color}">${modifiers}</${name}></a:solidFill>`
}

export function writeRun(text: string, properties = '', attributes = ''): string {
  return `<a:r><a:rPr ${attributes}>${properties}</a:rPr><a:t>${escapeXml(text)}</a:t></a:r>`
}

export function writeParagraph(runs: string, level = 0, bullet = ''): string {
  return `<a:p><a:pPr lvl="${level}">${bullet}</a:pPr>${runs}</a:p>`
}

export const writeLines = (...lines: string[]): string => lines.map(line => writeParagraph(writeRun(line))).join('')

export function writeShape(paragraphs: string, { id = 9, frame, placeholder, fill, isHidden }: ShapeOptions): string {
  const role = placeholder ? `<p:ph ${placeholder}/>` : ''
  const identity = `<p:cNvPr id="${id}" name="" hidden="${Number(isHidden ?? false)}"/><p:cNvSpPr/><p:nvPr>${role}</p:nvPr>`
  const look = (frame ? `${writeFrame(frame)}<a:prstGeom prst="rect"/>` : '') + (fill ?? '')
  return `<p:sp><p:nvSpPr>${identity}</p:nvSpPr><p:spPr>${look}</p:spPr><p:txBody><a:bodyPr/>${paragraphs}</p:txBody></p:sp>`
}

/** Its lines are 24 points apart, from y = 124. */
export const writeBody = (paragraphs: string): string => writeShape(paragraphs, { id: 3, placeholder: 'idx="1"' })

export function writePicture(frame: Frame, reference: string, { crop = '', alt = '', media = '' } = {}): string {
  const identity = `<p:cNvPr id="4" name="" descr="${escapeXml(alt)}"/><p:cNvPicPr/><p:nvPr>${media}</p:nvPr>`
  const fill = `<p:blipFill><a:blip ${reference}/><a:srcRect ${crop}/></p:blipFill>`
  return `<p:pic><p:nvPicPr>${identity}</p:nvPicPr>${fill}<p:spPr>${writeFrame(frame)}</p:spPr></p:pic>`
}

export function writeCell(paragraphs: string, attributes = '', fill = ''): string {
  return `<a:tc ${attributes}><a:txBody>${paragraphs}</a:txBody><a:tcPr>${fill}</a:tcPr></a:tc>`
}

export function writeTable(rows: string[][]): string {
  const grid = `<a:tblGrid>${'<a:gridCol w="2540000"/>'.repeat(rows[0]?.length ?? 0)}</a:tblGrid>`
  const table = `<a:tbl>${grid}${rows.map(cells => `<a:tr h="508000">${cells.join('')}</a:tr>`).join('')}</a:tbl>`
  const graphic = `<a:graphic><a:graphicData uri="${SCHEMAS}/drawingml/2006/table">${table}</a:graphicData></a:graphic>`
  const frame = writeFrame([40, 120, 600, 40 * rows.length], 'p:xfrm')
  return `<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="5" name=""/></p:nvGraphicFramePr>${frame}${graphic}</p:graphicFrame>`
}

/** An effect that starts on a click. */
export function animate(type: 'entr' | 'exit' | 'emph', id: number, paragraph?: number): string {
  const range = paragraph === undefined ? '' : `<p:txEl><p:pRg st="${paragraph}" end="${paragraph}"/></p:txEl>`
  const target = `<p:set><p:cBhvr><p:tgtEl><p:spTgt spid="${id}">${range}</p:spTgt></p:tgtEl></p:cBhvr></p:set>`
  return `<p:par><p:cTn presetClass="${type}" nodeType="clickEffect"><p:childTnLst>${target}</p:childTnLst></p:cTn></p:par>`
}

function writeRelationships(...entries: string[][]): string {
  const elements = entries.map(([id, type, target = '']) => {
    const mode = target.includes(':') ? 'TargetMode="External"' : ''
    return `<Relationship Id="${id}" Type="${SCHEMAS}/officeDocument/2006/relationships/${type}" Target="${target}" ${mode}/>`
  })
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${elements.join('')}</Relationships>`
}

function writePart(name: string, shapes: string[], { before = '', after = '', attributes = '' } = {}): string {
  return `<p:${name} ${NAMESPACES} ${attributes}><p:cSld>${before}<p:spTree>${shapes.join('')}</p:spTree></p:cSld>${after}</p:${name}>`
}

function createTemplate(): Record<string, string> {
  const writeLevel = (level: number) => `<a:lvl${level}pPr><a:buChar char="•"/><a:defRPr sz="2000"/></a:lvl${level}pPr>`
  const styles = `<p:txStyles><p:bodyStyle>${[1, 2, 3].map(writeLevel).join('')}</p:bodyStyle></p:txStyles>`
  const colors = '<a:dk1><a:srgbClr val="000000"/></a:dk1><a:lt1><a:srgbClr val="FFFFFF"/></a:lt1>'
  const masterShapes = [
    writeShape('', { placeholder: 'type="title"', frame: [40, 20, 640, 80] }),
    writeShape('', { placeholder: 'type="body" idx="1"', frame: [40, 120, 640, 340] }),
  ]
  const layoutShapes = [writeShape('', { placeholder: 'type="title"' }), writeShape('', { placeholder: 'idx="1"' })]
  const band = writeShape('', { frame: [0, 480, 720, 60], fill: writeFill('002060') })
  const toMaster = writeRelationships(['master', 'slideMaster', 'master.xml'])

  return {
    '[Content_Types].xml': `<Types xmlns="${SCHEMAS}/package/2006/content-types"/>`,
    '_rels/.rels': writeRelationships(['main', 'officeDocument', 'ppt/presentation.xml']),
    'ppt/theme.xml': `<a:theme ${NAMESPACES}><a:themeElements><a:clrScheme>${colors}</a:clrScheme></a:themeElements></a:theme>`,
    'ppt/master.xml': writePart('sldMaster', masterShapes, { after: `<p:clrMap bg1="lt1" tx1="dk1"/>${styles}` }),
    'ppt/_rels/master.xml.rels': writeRelationships(['theme', 'theme', 'theme.xml']),
    'ppt/content.xml': writePart('sldLayout', [...layoutShapes, band]),
    'ppt/_rels/content.xml.rels': toMaster,
    'ppt/dark.xml': writePart('sldLayout', layoutShapes, {
      after: '<p:clrMapOvr><a:overrideClrMapping bg1="dk1" tx1="lt1"/></p:clrMapOvr>',
    }),
    'ppt/_rels/dark.xml.rels': toMaster,
  }
}

function createSlideParts(slide: SampleSlide, name: string): Record<string, string> {
  const {
    title,
    shapes = [],
    notes = '',
    isHidden,
    background,
    effects = [],
    relationships = [],
    layout = 'content',
  } = slide
  const titles = title ? [writeShape(writeLines(title), { id: 2, placeholder: 'type="title"' })] : []

  return {
    [`ppt/${name}.xml`]: writePart('sld', [...titles, ...shapes], {
      attributes: isHidden ? 'show="0"' : '',
      before: background && `<p:bg><p:bgPr>${background}</p:bgPr></p:bg>`,
      after: `<p:timing><p:seq><p:cTn nodeType="mainSeq">${effects.join('')}</p:cTn></p:seq></p:timing>`,
    }),
    [`ppt/_rels/${name}.xml.rels`]: writeRelationships(
      ['layout', 'slideLayout', `${layout}.xml`],
      ['notes', 'notesSlide', `${name}-notes.xml`],
      ...relationships,
    ),
    [`ppt/${name}-notes.xml`]: writePart('notes', [
      writeShape(writeLines(...notes.split('\n')), { placeholder: 'type="body"' }),
    ]),
  }
}

/** `files` are stored in `ppt/`. */
export function createPowerPoint(slides: SampleSlide[], files: Record<string, string | Uint8Array> = {}): Uint8Array {
  // The parts are numbered backwards, because only the list gives the order.
  const names = slides.map((_, index) => `slide${slides.length - index}`)
  const list = names.map(name => `<p:sldId r:id="${name}"/>`).join('')
  const parts = [
    createTemplate(),
    ...slides.map((slide, index) => createSlideParts(slide, names[index]!)),
    Object.fromEntries(Object.entries(files).map(([name, content]) => [`ppt/${name}`, content])),
    {
      'ppt/presentation.xml': `<p:presentation ${NAMESPACES}><p:sldIdLst>${list}</p:sldIdLst><p:sldSz cx="9144000" cy="6858000"/></p:presentation>`,
      'ppt/_rels/presentation.xml.rels': writeRelationships(...names.map(name => [name, 'slide', `${name}.xml`])),
    },
  ]

  const entries = parts.flatMap(part => Object.entries<string | Uint8Array>(part))
  const toBytes = (content: string | Uint8Array) => (typeof content === 'string' ? strToU8(content) : content)
  return zipSync(Object.fromEntries(entries.map(([name, content]) => [name, toBytes(content)])), { level: 0 })
}

export function createSamplePowerPoint(): Uint8Array {
  return createPowerPoint([
    { title: 'Pond life' },
    { title: 'Frogs', shapes: [writeBody(writeLines('Eggs hatch in spring', 'Tadpoles grow legs'))], notes: 'ZQnote' },
    { title: 'ZQhidden', isHidden: true },
  ])
}
