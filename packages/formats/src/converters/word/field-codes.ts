/** A field is an instruction, which Word doesn't show, followed by its last result, which it does. */
import type { Element } from '@xmldom/xmldom'
import type { WordContext } from './context.ts'
import { decodeSymbols } from '../office/decode-symbol-fonts.ts'
import { GAP } from '../office/spans-to-markdown.ts'
import { findChild, findChildren, getAttribute, readToggle, readValue } from '../office/xml.ts'

export interface Field {
  instruction: string
  isInResult: boolean
  /** Whether the result has more than white space. */
  hasText?: boolean
  /** The `w:ffData` of a form field. */
  form?: Element
}

export function getFieldLink(instruction: string): string | undefined {
  const [, quoted, bare] = /^\s*HYPERLINK\s+(?:"([^"]+)"|([^\s"\\]\S*))/i.exec(instruction) ?? []
  const url = quoted ?? bare
  const anchor = /\\l\s+"([^"]+)"/.exec(instruction)?.[1]
  return url && anchor ? `${url}#${anchor}` : url
}

/** Returns the text of the fields that Word draws without storing a result. */
function renderField({ instruction, form, isInResult, hasText }: Field, { warnings }: WordContext): string {
  const checkbox = findChild(form, 'w:checkBox')
  if (checkbox) return readToggle(findChild(checkbox, 'w:checked') ?? findChild(checkbox, 'w:default')) ? '☒' : '☐'
  if (/^\s*FORMTEXT\b/i.test(instruction) && !hasText) return GAP
  if (isInResult) return ''
  const dropdown = findChild(form, 'w:ddList')
  if (dropdown)
    return readValue(findChildren(dropdown, 'w:listEntry')[Number(readValue(dropdown, 'w:result') ?? 0)]) ?? ''
  const symbol = /^\s*SYMBOL\s+(\w+)/i.exec(instruction)?.[1]
  if (symbol)
    return decodeSymbols(String.fromCharCode(Number(symbol)), /\\f\s+"([^"]+)"/.exec(instruction)?.[1] ?? '', warnings)
  if (/^\s*(?:EQ|MACROBUTTON|AUTONUM\w*|LISTNUM)\b/i.test(instruction)) warnings.add('dropped-object')
  return ''
}

/** Opens, separates or closes a field at a `w:fldChar`. Returns the text to show there. */
export function readFieldCharacter(element: Element, context: WordContext): string {
  const type = getAttribute(element, 'w:fldCharType')?.value
  const field = context.fields.at(-1)
  if (type === 'begin') {
    context.fields.push({ instruction: '', isInResult: false, form: findChild(element, 'w:ffData') })
  } else if (field && type === 'separate') {
    field.isInResult = true
  } else if (field) {
    context.fields.pop()
    return renderField(field, context)
  }
  return ''
}
