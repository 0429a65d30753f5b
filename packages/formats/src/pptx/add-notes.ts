/** Writes speaker notes, and the master that they need. */
import type { PptxPackage } from './pptx-package.ts'
import { addPart, NAMESPACES } from './pptx-package.ts'
import { renderShapeTree } from './xml/shape-xml.ts'
import { escapeXml } from './xml/text-xml.ts'
import { COLOR_MAP_XML, renderLevelStyle, renderTheme } from './xml/theme-xml.ts'

export const NOTES_MASTER_PATH = 'ppt/notesMasters/notesMaster1.xml'
export const NOTES_SIZE_XML = '<p:notesSz cx="6858000" cy="9144000"/>'

const THEME_PATH = 'ppt/theme/notesTheme1.xml'
/** Notes are for paper, whatever the slides' colours. */
const THEME = {
  font: 'Arial',
  background: 'FFFFFF',
  text: '000000',
  mutedText: '595959',
  surface: 'F2F2F2',
  accents: [],
}
const MARGIN = 685_800
const WIDTH = 5_486_400

function renderFrame(top: number, height: number): string {
  return (
    `<a:xfrm><a:off x="${MARGIN}" y="${top}"/><a:ext cx="${WIDTH}" cy="${Math.round(height)}"/></a:xfrm>` +
    '<a:prstGeom prst="rect"><a:avLst/></a:prstGeom>'
  )
}

function renderPage(paragraphs: string, imageFrame = '', textFrame = ''): string {
  return renderShapeTree([
    '<p:sp><p:nvSpPr><p:cNvPr id="2" name="Slide image"/><p:cNvSpPr><a:spLocks noGrp="1" noRot="1" noChangeAspect="1"/>' +
      `</p:cNvSpPr><p:nvPr><p:ph type="sldImg" idx="2"/></p:nvPr></p:nvSpPr><p:spPr>${imageFrame}</p:spPr></p:sp>`,
    '<p:sp><p:nvSpPr><p:cNvPr id="3" name="Notes"/><p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>' +
      `<p:nvPr><p:ph type="body" idx="3"/></p:nvPr></p:nvSpPr><p:spPr>${textFrame}</p:spPr>` +
      `<p:txBody><a:bodyPr/><a:lstStyle/>${paragraphs}</p:txBody></p:sp>`,
  ])
}

/** `aspectRatio` is the slides' width divided by their height. */
export function addNotesMaster(pptx: PptxPackage, aspectRatio: number): void {
  const imageHeight = WIDTH / Math.max(aspectRatio, 4 / 3)
  const page = renderPage('<a:p/>', renderFrame(MARGIN, imageHeight), renderFrame(4_900_000, 3_600_000))
  const style = `<p:notesStyle>${renderLevelStyle(1, { size: 1200 })}</p:notesStyle>`

  // PowerPoint offers to repair a file whose notes master shares a theme.
  addPart(pptx, THEME_PATH, 'theme', () => renderTheme(THEME))
  addPart(pptx, NOTES_MASTER_PATH, 'notesMaster', addRelationship => {
    addRelationship('theme', THEME_PATH)
    return `<p:notesMaster ${NAMESPACES}>${page}${COLOR_MAP_XML}${style}</p:notesMaster>`
  })
}

/** Returns the path of the notes. */
export function addNotes(pptx: PptxPackage, slidePath: string, notes: string, language: string): string {
  const path = slidePath.replace('slides/slide', 'notesSlides/notesSlide')
  const paragraphs = notes
    .split(/\r?\n/)
    .map(line => `<a:p><a:r><a:rPr lang="${escapeXml(language)}"/><a:t>${escapeXml(line)}</a:t></a:r></a:p>`)

  addPart(pptx, path, 'notesSlide', addRelationship => {
    addRelationship('notesMaster', NOTES_MASTER_PATH)
    addRelationship('slide', slidePath)
    return `<p:notes ${NAMESPACES}>${renderPage(paragraphs.join(''))}</p:notes>`
  })
  return path
}
