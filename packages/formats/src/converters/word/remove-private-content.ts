/** Removes what Word doesn't show in the final document: hidden text and objects, and tracked deletions. */
import type { Element } from '@xmldom/xmldom'
import type { HiddenStyles } from './hidden-styles.ts'
import {
  findChild,
  findDescendants,
  getAttribute,
  getChildren,
  getName,
  readToggle,
  removeElement,
} from '../office/xml.ts'

const DELETIONS = ['w:del', 'w:moveFrom']
const VISIBLE_CONTENT = ['w:t', 'm:t', 'w:sym', 'w:drawing', 'w:pict', 'w:object']
/** Kept in an emptied run or cell: field delimiters must stay balanced, and cells must keep their span. */
const STRUCTURE = ['w:fldChar', 'w:instrText', 'w:tcPr']
const MATH_ARGUMENTS = ['m:e', 'm:num', 'm:den', 'm:sub', 'm:sup', 'm:deg', 'm:lim', 'm:fName', 'm:mr']
/** Word fills in the alt text of an inserted image with its path, which includes the user name. */
const RE_LOCAL_PATH = /^\s*(?:[a-z]:[\\/]|\\\\|file:|\/(?:Users|home|var|private|Volumes)\/|Macintosh HD:)/i

const hasContent = (element: Element) => findDescendants(element, VISIBLE_CONTENT).length > 0

/** The `m:ctrlPr` of a fraction, root or other structure, which holds its formatting and tracked changes. */
function findControlProperties(element: Element): Element | undefined {
  return findChild(element, `${getName(element)}Pr`, 'm:ctrlPr')
}

function isDeleted(element: Element): boolean {
  const name = getName(element)
  return DELETIONS.includes(name) || (name === 'w:tr' && !!findChild(element, 'w:trPr', 'w:del'))
}

function isHiddenObject(element: Element): boolean {
  switch (getName(element)) {
    case 'w:tr':
      return readToggle(findChild(element, 'w:trPr', 'w:hidden')) === true
    case 'wp:inline':
    case 'wp:anchor':
      return ['1', 'true'].includes(getAttribute(findChild(element, 'wp:docPr'), 'hidden')?.value ?? '')
    case 'pic':
    case 'wsp':
    case 'grpSp': {
      const properties = findChild(element, 'cNvPr') ?? findChild(element, 'nvPicPr', 'cNvPr')
      return ['1', 'true'].includes(properties?.getAttribute('hidden') ?? '')
    }
    case 'm:phant':
      return readToggle(findChild(element, 'm:phantPr', 'm:show')) === false
    default:
      return getName(element).startsWith('v:') && /visibility:\s*hidden/.test(element.getAttribute('style') ?? '')
  }
}

/** Direct formatting wins. Word toggles visibility when two styles both hide text; here the text stays hidden. */
function isHiddenRun(run: Element, styles: HiddenStyles, isInherited: boolean): boolean {
  // In formulas, a tracked insertion wraps the properties of the run.
  const properties = findChild(run, 'w:rPr') ?? findChild(run, 'w:ins', 'w:rPr')
  return (
    readToggle(findChild(properties, 'w:vanish')) ??
    (isInherited || styles.isHidden('character', findChild(properties, 'w:rStyle')))
  )
}

function isHiddenByStyle(element: Element, styles: HiddenStyles): boolean {
  const name = getName(element)
  return (
    (name === 'w:p' && styles.isHidden('paragraph', findChild(element, 'w:pPr', 'w:pStyle'))) ||
    (name === 'w:tbl' && styles.isHidden('table', findChild(element, 'w:tblPr', 'w:tblStyle')))
  )
}

function removeLocalPaths(element: Element): void {
  for (const { name, value } of Array.from(element.attributes)) {
    if (RE_LOCAL_PATH.test(value)) element.removeAttribute(name)
  }
}

/** Replaces a deleted fraction, root or other structure with whatever is left of its arguments. */
function unwrapMathStructure(structure: Element): void {
  for (const child of getChildren(structure)) {
    if (MATH_ARGUMENTS.includes(getName(child))) structure.parentNode?.insertBefore(child, structure)
  }
  removeElement(structure)
}

/** Removes what would be left as an empty row, table or formula. */
function removeEmptyShell(element: Element): void {
  const isShell = ['w:tr', 'w:tbl', 'm:oMath'].includes(getName(element)) || !!findControlProperties(element)
  if (isShell && !hasContent(element)) removeElement(element)
}

/** Returns the paragraph that contains an element, or the first one in a row. */
function findParagraph(element: Element): Element | undefined {
  if (getName(element) === 'w:tr') return findDescendants(element, ['w:p'])[0]
  let parent: Element | null = element
  while (parent && getName(parent) !== 'w:p') parent = parent.parentElement
  return parent ?? undefined
}

/** Edits a document part in place, and calls `report` wherever it had hidden content other than tracked deletions. */
export function removePrivateContent(root: Element, styles: HiddenStyles, report: (paragraph?: Element) => void): void {
  /** Returns whether anything was removed from the element. */
  function visit(element: Element, isInherited: boolean): boolean {
    const name = getName(element)
    // In properties, `w:del` only flags the paragraph mark, which `readBlocks` handles.
    if (/^[wm]:\w+Pr$/.test(name)) return false
    if (isDeleted(element) || isHiddenObject(element)) {
      if (!isDeleted(element)) report(findParagraph(element))
      removeElement(element)
      return true
    }
    const isHidden = (name === 'w:r' || name === 'm:r') && isHiddenRun(element, styles, isInherited)
    if (isHidden || (name === 'w:tc' && findChild(element, 'w:tcPr', 'w:cellDel'))) {
      if (isHidden && hasContent(element)) report(findParagraph(element))
      getChildren(element)
        .filter(child => !STRUCTURE.includes(getName(child)))
        .forEach(removeElement)
      // A hidden form field stores its answer here.
      findDescendants(element, ['w:ffData']).forEach(removeElement)
      return true
    }
    if (name === 'wp:docPr' || name === 'v:shape') removeLocalPaths(element)
    const inherited = isInherited || isHiddenByStyle(element, styles)
    const isChanged = getChildren(element)
      .map(child => visit(child, inherited))
      .includes(true)
    const control = findControlProperties(element)
    if (control && findDescendants(control, DELETIONS).length > 0) {
      unwrapMathStructure(element)
      return true
    }
    if (isChanged) removeEmptyShell(element)
    return isChanged
  }

  visit(root, styles.isDefaultHidden)
}
