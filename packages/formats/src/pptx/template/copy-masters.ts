/** Copies a template's masters or a slide, and the listed kinds of parts that they use. Nothing else of the file is read. */
import type { Element, Node } from '@xmldom/xmldom'
import type { OfficeArchive } from '../../converters/office/open-archive.ts'
import type { Relationships } from '../../converters/office/read-parts.ts'
import type { PartType, PptxPackage, Relationship } from '../pptx-package.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { readRelationships, readXmlPart } from '../../converters/office/read-parts.ts'
import { findChild, getChildren, getName, removeElement } from '../../converters/office/xml.ts'
import { addMedia, createPackage, DRAWING_NAMESPACE, FIRST_MASTER_ID } from '../pptx-package.ts'

const SMARTART_KINDS = ['diagramData', 'diagramDrawing', 'diagramLayout', 'diagramQuickStyle', 'diagramColors']
/** A part uses these without naming their IDs. */
const IMPLICIT_KINDS = ['slideLayout', 'slideMaster', 'theme', 'themeOverride']
/** Each kind of XML part: its root element, its new path, and the kinds of parts that it may bring along. */
const PART_KINDS = {
  slideMaster: { root: 'sldMaster', folder: 'slideMasters', uses: ['slideLayout', 'theme', 'image'] },
  slideLayout: { root: 'sldLayout', folder: 'slideLayouts', uses: ['slideMaster', 'themeOverride', 'image'] },
  theme: { root: 'a:theme', folder: 'theme', uses: ['image'] },
  themeOverride: { root: 'a:themeOverride', folder: 'theme', uses: ['image'] },
  tableStyles: { root: 'a:tblStyleLst', folder: 'tables', uses: [] },
  slide: { root: 'sld', folder: 'slides', uses: ['slideLayout', 'themeOverride', 'image', 'chart', ...SMARTART_KINDS] },
  chart: { root: 'chartSpace', folder: 'charts', uses: ['themeOverride', 'image', 'chartUserShapes'] },
  chartUserShapes: { root: 'userShapes', folder: 'drawings', uses: ['image'] },
  diagramData: { root: 'dataModel', folder: 'diagrams', uses: ['image'] },
  diagramDrawing: { root: 'drawing', folder: 'diagrams', uses: ['image'] },
  diagramLayout: { root: 'layoutDef', folder: 'diagrams', uses: [] },
  diagramQuickStyle: { root: 'styleDef', folder: 'diagrams', uses: [] },
  diagramColors: { root: 'colorsDef', folder: 'diagrams', uses: [] },
} satisfies Record<string, { root: string; folder: string; uses: string[] }>
/** A link may also run a macro or a program. */
const REMOVED_ELEMENTS = ['a:hlinkClick', 'a:hlinkHover', 'a:hlinkMouseOver', 'custDataLst', 'controls']
/** What goes with a part that isn't copied: the nearest of these around the reference. */
const DEPENDENT_ELEMENTS =
  /^(?:a:(?:ext|blipFill|buBlip|\w+File)|ext|sldLayoutId|transition|timing|pic|graphicFrame|contentPart)$/
/** Those of them that a slide shows. */
const VISIBLE_ELEMENTS = /^(?:a:(?:blipFill|buBlip|videoFile)|pic|graphicFrame|contentPart)$/
/** PowerPoint used to describe an inserted image by its path. */
const RE_FILE_PATH = /[\\/:].*\.\w{3,4}$/

type PartKind = keyof typeof PART_KINDS
type SourceRelationship = Relationships['entries'][number]

export interface CopiedPart {
  path: string
  sourcePath: string
  root: Element
  /** The copies of the XML parts that it refers to. */
  related: Map<string, CopiedPart & { kind: PartKind }>
}

interface CopyContext {
  source: OfficeArchive
  /** Changes a part before the parts that it uses are copied. */
  prepare?: (root: Element, relationships: SourceRelationship[]) => void
  target: PptxPackage
  /** By their paths in the source. */
  copies: Map<string, CopiedPart & { kind: PartKind }>
  createId: () => number
  /** The parts that lost an image or an object. */
  incomplete: CopiedPart[]
}

function copyImage(path: string, { source, target }: CopyContext): string | undefined {
  const image = source.getImage(path)
  try {
    return image && addMedia(target, image)
  } catch {
    // It is too damaged to remove its metadata.
    return undefined
  }
}

/** Returns whether something visible went with it. */
function removeReference(element: Element, root: Element): boolean {
  let dependent = element
  while (dependent.parentNode !== root && !DEPENDENT_ELEMENTS.test(getName(dependent)))
    dependent = dependent.parentElement!

  const name = getName(dependent)
  // A list of fills needs all of its entries.
  if (name === 'a:blipFill') {
    const noFill = root.ownerDocument.createElementNS(DRAWING_NAMESPACE, `${dependent.prefix}:noFill`)
    dependent.parentNode!.insertBefore(noFill, dependent)
  }
  removeElement(DEPENDENT_ELEMENTS.test(name) ? dependent : element)
  return VISIBLE_ELEMENTS.test(name)
}

function listElements(parent: Element): Element[] {
  return Array.from(parent.getElementsByTagName('*'))
}

/**
 * Removes links, XML comments, file paths, and whatever refers to a part that isn't copied.
 * @returns whether that changes how the part looks
 */
function cleanPart(root: Element, relationships: Relationship[]): boolean {
  const ids = new Set(relationships.map(({ id }) => id))
  const broken: Element[] = []

  for (const element of [root, ...listElements(root)]) {
    for (const node of Array.from(element.childNodes))
      if (node.nodeType === node.COMMENT_NODE) element.removeChild(node)
    if (RE_FILE_PATH.test(element.getAttribute('descr') ?? '')) element.removeAttribute('descr')
    element.removeAttribute('macro')

    const references = Array.from(element.attributes).filter(attribute => getName(attribute).startsWith('r:'))
    const missing = references.filter(({ value }) => value && !ids.has(value))
    // An image may be both embedded and linked.
    if (missing.length < references.length) missing.forEach(attribute => element.removeAttributeNode(attribute))
    else if (missing.length > 0) broken.push(element)
  }

  const isAttached = (node: Node | null): boolean => node === root || (node !== null && isAttached(node.parentNode))
  listElements(root)
    .filter(element => REMOVED_ELEMENTS.includes(getName(element)))
    .forEach(removeElement)
  const timing = findChild(root, 'timing')
  // An animation of a missing shape makes PowerPoint repair the file.
  if (timing && broken.some(isAttached)) removeElement(timing)
  return broken.map(element => isAttached(element) && removeReference(element, root)).includes(true)
}

function listUsedRelationships(root: Element, kind: PartKind, entries: SourceRelationship[]): SourceRelationship[] {
  const elements = listElements(root)
  const attributes = elements.flatMap(element => Array.from(element.attributes))
  const ids = new Set(attributes.filter(attribute => getName(attribute).startsWith('r:')).map(({ value }) => value))
  // The ID of SmartArt's drawing is in its data.
  const hasSmartArt = elements.some(({ localName }) => localName === 'relIds')
  const uses: string[] = PART_KINDS[kind].uses

  return entries
    .filter(({ type }) => uses.includes(type))
    .filter(
      ({ id, type }) => ids.has(id) || IMPLICIT_KINDS.includes(type) || (hasSmartArt && type === 'diagramDrawing'),
    )
}

/** Adds a tree to the target, with the parts that it uses through the relationships of `sourcePath`. */
export function addCopy(copy: CopiedPart, kind: PartKind, context: CopyContext): void {
  const { source, target, createId } = context
  const { path, sourcePath, root } = copy
  const { entries } = readRelationships(source, sourcePath)
  context.prepare?.(root, entries)

  const relationships: Relationship[] = []
  for (const { id, type, target: usedPath } of listUsedRelationships(root, kind, entries)) {
    const part = type === 'image' ? undefined : copyPart(usedPath, type as PartKind, context)
    const copiedPath = type === 'image' ? copyImage(usedPath, context) : part?.path
    if (part) copy.related.set(id, part)
    if (copiedPath) relationships.push({ id, type: type as PartType, target: copiedPath })
  }

  if (cleanPart(root, relationships)) context.incomplete.push(copy)
  for (const entry of getChildren(findChild(root, 'sldLayoutIdLst'))) entry.setAttribute('id', String(createId()))
  target.xml.set(path, { type: kind as PartType, xml: new XMLSerializer().serializeToString(root), relationships })
}

export function copyPart(
  sourcePath: string,
  kind: PartKind,
  context: CopyContext,
): (CopiedPart & { kind: PartKind }) | undefined {
  const { source, copies } = context
  const known = copies.get(sourcePath)
  if (known) return known.kind === kind ? known : undefined

  const { root: rootName, folder } = PART_KINDS[kind]
  const root = readXmlPart(source, sourcePath)
  if (!root || getName(root) !== rootName) return undefined

  // The file's own names could collide with those of our parts.
  const path = `ppt/${folder}/${kind}${copies.size + 1}.xml`
  const copy = { path, sourcePath, root, kind, related: new Map() }
  copies.set(sourcePath, copy)
  addCopy(copy, kind, context)
  return copy
}

export function createCopyContext(source: OfficeArchive, prepare?: CopyContext['prepare']): CopyContext {
  let nextId = FIRST_MASTER_ID
  return { source, prepare, target: createPackage(), copies: new Map(), incomplete: [], createId: () => nextId++ }
}

export function copyMasters(
  source: OfficeArchive,
  paths: string[],
): { parts: PptxPackage; masters: (CopiedPart & { id: number })[]; incomplete: CopiedPart[] } {
  const context = createCopyContext(source)
  const { target: parts, incomplete } = context
  paths.forEach(path => copyPart(path, 'slideMaster', context))

  // A layout may lead to a master that the presentation doesn't list.
  const masters = [...context.copies.values()].filter(({ kind }) => kind === 'slideMaster')
  return { parts, masters: masters.map(master => ({ ...master, id: context.createId() })), incomplete }
}
