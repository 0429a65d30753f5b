/** Edits the package that PptxGenJS created. */
import type { PackageParts } from './checksum.ts'
import { strFromU8, strToU8 } from 'fflate'

const CONTENT_TYPES = '[Content_Types].xml'

function readPart(parts: PackageParts, path: string): Uint8Array {
  const bytes = parts[path]
  if (!bytes) throw new Error(`PptxGenJS didn't create ${path}`)
  return bytes
}

export function editPart(
  parts: PackageParts,
  path: string,
  pattern: string | RegExp,
  replace: (match: string, ...groups: string[]) => string,
): void {
  parts[path] = strToU8(strFromU8(readPart(parts, path)).replace(pattern, replace))
}

/** Corrects where PptxGenJS departs from ECMA-376, because PowerPoint may offer to repair such a file. */
export function repairPackage(parts: PackageParts): void {
  // It declares a master for each slide, but writes only the first.
  editPart(parts, CONTENT_TYPES, /<Override PartName="\/ppt\/slideMasters\/slideMaster(?!1\.)[^>]*>/g, () => '')
  // The notes master must be listed before the slides, and PowerPoint then requires it to have its own theme.
  editPart(
    parts,
    'ppt/presentation.xml',
    /(<p:sldIdLst>.*<\/p:sldIdLst>)(<p:notesMasterIdLst>.*<\/p:notesMasterIdLst>)/s,
    (_, slides, notesMaster) => notesMaster + slides,
  )
  parts['ppt/theme/theme2.xml'] = readPart(parts, 'ppt/theme/theme1.xml')
  editPart(parts, 'ppt/notesMasters/_rels/notesMaster1.xml.rels', 'theme1.xml', () => 'theme2.xml')
  editPart(
    parts,
    CONTENT_TYPES,
    /<Override PartName="\/ppt\/theme\/theme1\.xml"[^>]*>/,
    override => override + override.replace('theme1', 'theme2'),
  )
}

export function declareExtension(parts: PackageParts, extension: string, contentType: string): void {
  if (strFromU8(readPart(parts, CONTENT_TYPES)).includes(`Extension="${extension}"`)) return
  const declaration = `<Default Extension="${extension}" ContentType="${contentType}"/>`
  editPart(parts, CONTENT_TYPES, '<Default ', next => declaration + next)
}
