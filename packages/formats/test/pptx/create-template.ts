import { strToU8, zipSync } from 'fflate'
import { PNG } from './create-slides.ts'

const SCHEMAS = 'http://schemas.openxmlformats.org'
const RELATIONSHIPS = `${SCHEMAS}/officeDocument/2006/relationships`
export const NAMESPACES = `xmlns:a="${SCHEMAS}/drawingml/2006/main" xmlns:r="${RELATIONSHIPS}" xmlns:p="${SCHEMAS}/presentationml/2006/main"`
const COLORS = { dk1: '102030', lt1: 'FAFAF0', dk2: '203040', lt2: 'E0E0D0', accent1: 'E08030', accent2: '30A0C0' }

/** In EMU, on a slide of 9144000 × 6858000. */
export const BODY_BOX = [500_000, 1_600_000, 8_000_000, 4_500_000] as const

export function renderRelationships(...entries: string[][]): string {
  const tags = entries.map(([id, type, target]) => {
    const mode = target!.includes(':') ? ' TargetMode="External"' : ''
    return `<Relationship Id="${id}" Type="${RELATIONSHIPS}/${type}" Target="${target}"${mode}/>`
  })
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${tags.join('')}</Relationships>`
}

export function renderFrame(box?: readonly number[]): string {
  return box ? `<a:xfrm><a:off x="${box[0]}" y="${box[1]}"/><a:ext cx="${box[2]}" cy="${box[3]}"/></a:xfrm>` : ''
}

export function renderPlaceholder(attributes: string, box?: readonly number[], prompt = ''): string {
  return `<p:sp><p:nvSpPr><p:cNvPr id="2" name=""/><p:cNvSpPr/><p:nvPr><p:ph ${attributes}/></p:nvPr></p:nvSpPr><p:spPr>${renderFrame(box)}</p:spPr>${prompt && `<p:txBody><a:p><a:r><a:t>${prompt}</a:t></a:r></a:p></p:txBody>`}</p:sp>`
}

function renderPicture(reference: string, name: string): string {
  return (
    `<p:pic><p:nvPicPr><p:cNvPr id="9" name="${name}" descr="C:\\Users\\ZQpath\\logo.png"><a:hlinkClick r:id="link"/></p:cNvPr>` +
    `<p:cNvPicPr/><p:nvPr/></p:nvPicPr><p:blipFill><a:blip ${reference}/></p:blipFill><p:spPr/></p:pic>`
  )
}

function renderLayout(name: string, ...placeholders: string[]): string {
  return `<p:sldLayout ${NAMESPACES}><p:cSld name="${name}"><p:spTree>${placeholders.join('')}</p:spTree></p:cSld></p:sldLayout>`
}

function renderMaster(isDark: boolean): string {
  const shapes = [
    renderPlaceholder('type="title"', [500_000, 300_000, 8_000_000, 1_000_000]),
    renderPlaceholder('type="body" idx="1"', BODY_BOX),
    renderPlaceholder('type="sldNum" idx="4"', [8_000_000, 6_300_000, 600_000, 300_000]),
    renderPicture('r:embed="logo"', 'Logo'),
    renderPicture('r:link="remote"', 'Remote'),
  ]
  const renderLevel = (size: number, marker = '') =>
    `<a:lvl1pPr>${marker}<a:defRPr sz="${size}"><a:solidFill><a:schemeClr val="tx1"/></a:solidFill></a:defRPr></a:lvl1pPr>`
  const [background, text] = isDark ? ['dk', 'lt'] : ['lt', 'dk']

  return (
    `<p:sldMaster ${NAMESPACES}><!-- ZQcomment --><p:cSld><p:bg><p:bgRef idx="1001"><a:schemeClr val="bg2"/></p:bgRef></p:bg>` +
    `<p:spTree>${shapes.join('')}</p:spTree><p:custDataLst><p:tags r:id="tags"/></p:custDataLst></p:cSld>` +
    `<p:clrMap bg1="${background}1" tx1="${text}1" bg2="${background}2" tx2="${text}2" accent1="accent1" accent2="accent2"/>` +
    `<p:sldLayoutIdLst>${[1, 2, 3].map(id => `<p:sldLayoutId r:id="layout${id}"/>`).join('')}</p:sldLayoutIdLst>` +
    `<p:txStyles><p:titleStyle>${renderLevel(4000)}</p:titleStyle>` +
    `<p:bodyStyle>${renderLevel(2400, '<a:buChar char="–"/>')}</p:bodyStyle></p:txStyles></p:sldMaster>`
  )
}

function renderTheme(): string {
  const colors = Object.entries(COLORS).map(([name, value]) => `<a:${name}><a:srgbClr val="${value}"/></a:${name}>`)
  const fonts = ['major', 'minor'].map(name => `<a:${name}Font><a:latin typeface="Verdana"/></a:${name}Font>`)
  return (
    `<a:theme ${NAMESPACES}><a:themeElements><a:clrScheme>${colors.join('')}</a:clrScheme>` +
    `<a:fontScheme>${fonts.join('')}</a:fontScheme></a:themeElements></a:theme>`
  )
}

/** A 4:3 template whose layouts have French names and no types. Everything private in it starts with `ZQ`. */
export function createTemplateParts({ isDark = false } = {}): Record<string, string | Uint8Array> {
  const title = renderPlaceholder('type="title"')
  const toMaster = renderRelationships(['master', 'slideMaster', '../slideMasters/master.xml'])

  return {
    '_rels/.rels': renderRelationships(['main', 'officeDocument', 'ppt/presentation.xml']),
    'docProps/core.xml': '<creator>ZQauthor</creator>',
    'ppt/presentation.xml': `<p:presentation ${NAMESPACES}><p:sldMasterIdLst><p:sldMasterId r:id="master"/></p:sldMasterIdLst><p:sldSz cx="9144000" cy="6858000"/></p:presentation>`,
    'ppt/_rels/presentation.xml.rels': renderRelationships(
      ['master', 'slideMaster', '/ppt/slideMasters/master.xml'],
      ['slide', 'slide', 'slides/slide1.xml'],
      ['macros', 'vbaProject', 'vbaProject.bin'],
    ),
    'ppt/slideMasters/master.xml': renderMaster(isDark),
    'ppt/slideMasters/_rels/master.xml.rels': renderRelationships(
      ...[1, 2, 3].map(id => [`layout${id}`, 'slideLayout', `../slideLayouts/layout${id}.xml`]),
      ['theme', 'theme', '../theme/theme1.xml'],
      ['logo', 'image', '../media/logo.png'],
      ['remote', 'image', 'https://example.org/ZQremote.png'],
      ['link', 'hyperlink', 'https://example.org/ZQlink'],
      ['tags', 'tags', '../tags/tag1.xml'],
      ['disguised', 'slideLayout', '../slides/slide1.xml'],
    ),
    'ppt/slideLayouts/layout1.xml': renderLayout('Photo', title, renderPlaceholder('type="pic" idx="5"', BODY_BOX)),
    'ppt/slideLayouts/layout2.xml': renderLayout(
      'Couverture',
      renderPlaceholder('type="ctrTitle"'),
      renderPlaceholder('type="subTitle" idx="1"', [500_000, 4_000_000, 8_000_000, 1_500_000]),
    ),
    'ppt/slideLayouts/layout3.xml': renderLayout(
      'Contenu',
      title,
      renderPlaceholder('idx="17"'),
      renderPlaceholder('type="sldNum" idx="12"'),
    ),
    ...Object.fromEntries([1, 2, 3].map(id => [`ppt/slideLayouts/_rels/layout${id}.xml.rels`, toMaster])),
    'ppt/theme/theme1.xml': renderTheme(),
    'ppt/media/logo.png': PNG,
    'ppt/slides/slide1.xml': `<p:sld ${NAMESPACES}>ZQslide</p:sld>`,
    'ppt/tags/tag1.xml': '<tags>ZQtag</tags>',
    'ppt/vbaProject.bin': 'ZQmacro',
  }
}

export interface TestMaster {
  name: string
  /** The XML of its fixed shapes. */
  artwork?: string
  /** The XML of each layout's shapes, by its name. A type may follow the name, after a colon. */
  layouts: Record<string, string[]>
}

/** A 4:3 template with the given masters. `slides` names the layout of each of its slides. */
export function createCustomTemplate(masters: TestMaster[], slides: string[] = []): Uint8Array {
  const parts = createTemplateParts()
  const toPath = (name: string) => `/layouts/${name.split(':')[0]}.xml`

  for (const { name, artwork = '', layouts } of masters) {
    const paths = Object.keys(layouts).map(toPath)
    parts[`themes/${name}.xml`] = renderTheme().replace('<a:theme ', `$&name="${name}" `)
    parts[`masters/${name}.xml`] = renderMaster(false)
      .replace(/<p:pic>.*<\/p:pic>/, artwork)
      .replace(/(?:<p:sldLayoutId [^>]*>)+/, paths.map(path => `<p:sldLayoutId r:id="${path}"/>`).join(''))
    parts[`masters/_rels/${name}.xml.rels`] = renderRelationships(
      ['theme', 'theme', `/themes/${name}.xml`],
      ['logo', 'image', '/ppt/media/logo.png'],
      ...paths.map(path => [path, 'slideLayout', path]),
    )

    for (const [key, shapes] of Object.entries(layouts)) {
      const [layout = '', type = 'cust'] = key.split(':')
      parts[`layouts/${layout}.xml`] = renderLayout(layout, ...shapes).replace('<p:sldLayout ', `$&type="${type}" `)
      parts[`layouts/_rels/${layout}.xml.rels`] = renderRelationships(['m', 'slideMaster', `/masters/${name}.xml`])
    }
  }
  slides.forEach((layout, index) => {
    parts[`slides/_rels/${index}.xml.rels`] = renderRelationships(['layout', 'slideLayout', toPath(layout)])
  })

  const masterIds = masters.map(({ name }) => `<p:sldMasterId r:id="${name}"/>`)
  const slideIds = slides.map((_, index) => `<p:sldId r:id="slide${index}"/>`)
  parts['ppt/presentation.xml'] = String(parts['ppt/presentation.xml'])
    .replace('<p:sldMasterId r:id="master"/>', masterIds.join(''))
    .replace('<p:sldSz', `<p:sldIdLst>${slideIds.join('')}</p:sldIdLst>$&`)
  parts['ppt/_rels/presentation.xml.rels'] = renderRelationships(
    ...masters.map(({ name }) => [name, 'slideMaster', `/masters/${name}.xml`]),
    ...slides.map((_, index) => [`slide${index}`, 'slide', `/slides/${index}.xml`]),
  )
  return zipTemplate(parts)
}

export function zipTemplate(parts = createTemplateParts()): Uint8Array {
  const entries = Object.entries(parts).map(([path, part]) => [path, typeof part === 'string' ? strToU8(part) : part])
  return zipSync(Object.fromEntries(entries), { level: 1 })
}
