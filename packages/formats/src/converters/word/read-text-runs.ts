/** Reads the content of a paragraph as a flat list of formatted spans. */
import type { Element } from '@xmldom/xmldom'
import type { PhrasingContent } from 'mdast'
import type { Mark, Span } from '../office/spans-to-markdown.ts'
import type { WordContext } from './context.ts'
import type { WordBlock } from './paragraphs.ts'
import { createText } from '#compiler/source'
import { isColourful } from '../colours.ts'
import { decodeSymbols } from '../office/decode-symbol-fonts.ts'
import { convertFormula } from '../office/formulas.ts'
import { GAP } from '../office/spans-to-markdown.ts'
import {
  findChild,
  findChildren,
  getAttribute,
  getChildren,
  getName,
  readToggle,
  readValue,
  selectAlternative,
} from '../office/xml.ts'
import { readDrawing } from './drawings.ts'
import { getFieldLink, readFieldCharacter } from './field-codes.ts'
import { findProperty, getStyleName } from './styles.ts'

/** `attached` has the content of text boxes and SmartArt. */
export interface ParagraphContent {
  spans: Span[]
  attached: WordBlock[]
}

type RunFormat = Omit<Span, 'node'> & { font: string }

const RE_CODE_STYLE = /verbatim|\bcode\b|^html (?:typewriter|keyboard|sample)/
const RE_MONOSPACE = /courier|consolas|\bmono\b|menlo|monaco|lucida console|\bcode\b/i
/** In half-points, as Word counts. */
const DEFAULT_SIZE = 20
const CHARACTERS: Record<string, string> = { 'w:tab': '\t', 'w:ptab': '\t', 'w:noBreakHyphen': '\u2011' }
/** What a tab draws, by the leader of its tab stop. Dots also lead to a page number or a price. */
const LEADERS: Record<string, string> = { underscore: GAP, heavy: GAP, dot: '……', middleDot: '……', hyphen: '……' }
/** In half-points. */
const MIN_SCRIPT_OFFSET = 4
const MAX_SCRIPT_LENGTH = 3

/** Older documents raise or lower an exponent or an index by hand. */
function readScript(run: Element, properties: (Element | undefined)[]): string | undefined {
  const offset = Number(readValue(findProperty(properties, 'w:position')) ?? 0)
  const isShifted = Math.abs(offset) >= MIN_SCRIPT_OFFSET && (run.textContent ?? '').trim().length <= MAX_SCRIPT_LENGTH
  const shifted = offset > 0 ? 'superscript' : 'subscript'
  return readValue(findProperty(properties, 'w:vertAlign')) ?? (isShifted ? shifted : undefined)
}

function readFont(sources: (Element | undefined)[]): string {
  for (const fonts of sources.map(source => findChild(source, 'w:rFonts'))) {
    const font = getAttribute(fonts, 'w:asciiTheme') ?? getAttribute(fonts, 'w:ascii') ?? getAttribute(fonts, 'w:hAnsi')
    if (font) return font.value
  }
  return ''
}

function readFormat(run: Element, paragraphStyles: Element[], { styles }: WordContext): RunFormat {
  const direct = findChild(run, 'w:rPr')
  const chain = styles.getChain(readValue(direct, 'w:rStyle') ?? '')
  const own = [direct, ...chain.map(style => findChild(style, 'w:rPr'))]
  const inherited = paragraphStyles.map(style => findChild(style, 'w:rPr'))
  const all = [...own, ...inherited, styles.defaults]
  const isOn = (name: string, sources = own) => readToggle(findProperty(sources, name)) === true
  const isSet = (name: string, blank = 'none') =>
    !['none', blank].includes(readValue(findProperty(own, name)) ?? 'none')
  const font = readFont(all)
  const bodyFont = readFont([...styles.getChain(undefined).map(style => findChild(style, 'w:rPr')), styles.defaults])
  const position = readScript(run, own)
  const colour = readValue(findProperty(own, 'w:color'))
  const marks: Record<Mark, boolean> = {
    strong: isOn('w:b'),
    em: isOn('w:i'),
    del: isOn('w:strike', all) || isOn('w:dstrike', all),
    u: isSet('w:u'),
    // Text pasted into Google Docs often has a white highlight, which nobody sees.
    mark: isSet('w:highlight', 'white') || isColourful(getAttribute(findProperty(own, 'w:shd'), 'w:fill')?.value),
    sup: position === 'superscript',
    sub: position === 'subscript',
  }
  return {
    font,
    marks: (Object.keys(marks) as Mark[]).filter(mark => marks[mark]),
    colour: isColourful(colour) ? colour : undefined,
    size: Number(readValue(findProperty(all, 'w:sz')) ?? DEFAULT_SIZE),
    isCode:
      chain.some(style => RE_CODE_STYLE.test(getStyleName(style))) ||
      (RE_MONOSPACE.test(font) && !RE_MONOSPACE.test(bodyFont)),
  }
}

function readText(element: Element, font: string, context: WordContext): string {
  const name = getName(element)
  switch (name) {
    case 'w:t':
      return decodeSymbols((element.textContent ?? '').replaceAll(/[\r\n]/g, ' '), font, context.warnings)
    case 'w:sym': {
      const character = String.fromCharCode(Number.parseInt(getAttribute(element, 'w:char')?.value ?? 'F020', 16))
      return decodeSymbols(character, getAttribute(element, 'w:font')?.value ?? font, context.warnings)
    }
    case 'w:fldChar':
      return readFieldCharacter(element, context)
    default:
      return CHARACTERS[name] ?? ''
  }
}

/** `paragraphStyles` are the paragraph's style and those it is based on. */
export function readParagraphContent(
  paragraph: Element,
  paragraphStyles: Element[],
  context: WordContext,
): ParagraphContent {
  const content: ParagraphContent = { spans: [], attached: [] }
  const tabs = findProperty(
    [paragraph, ...paragraphStyles].map(element => findChild(element, 'w:pPr')),
    'w:tabs',
  )
  const leader = findChildren(tabs, 'w:tab')
    .map(tab => LEADERS[getAttribute(tab, 'w:leader')?.value ?? ''])
    .find(Boolean)

  function add(node: PhrasingContent, format: RunFormat): void {
    if (context.fields.some(field => !field.isInResult)) return
    const link = format.link ?? context.fields.map(field => getFieldLink(field.instruction)).findLast(Boolean)
    // The target of an invisible link would give its text away.
    const isGap = node.type === 'text' && node.value.trim() === GAP
    const marks = node.type === 'text' ? format.marks : []
    content.spans.push({ ...format, node, link: isGap ? undefined : link, marks })
  }

  function visit(element: Element, format: RunFormat): void {
    const name = getName(element)
    const visitChildren = (parent: Element | undefined, inner = format) =>
      getChildren(parent).forEach(child => visit(child, inner))
    switch (name) {
      case 'w:r':
        return visitChildren(element, { ...readFormat(element, paragraphStyles, context), link: format.link })
      case 'w:hyperlink': {
        const url = context.targets.get(getAttribute(element, 'r:id')?.value ?? '')
        const anchor = getAttribute(element, 'w:anchor')?.value
        return visitChildren(element, { ...format, link: url && anchor ? `${url}#${anchor}` : (url ?? '') })
      }
      case 'w:fldSimple':
        return visitChildren(element, { ...format, link: getFieldLink(getAttribute(element, 'w:instr')?.value ?? '') })
      case 'AlternateContent':
        return visitChildren(selectAlternative(element))
      case 'w:instrText': {
        const field = context.fields.at(-1)
        if (field) field.instruction += element.textContent
        return
      }
      case 'w:subDoc':
        return context.warnings.add('dropped-object')
      case 'w:br':
      case 'w:cr':
        return add({ type: 'break' }, format)
      case 'w:ruby':
        visitChildren(findChild(element, 'w:rubyBase'))
        add(createText('('), format)
        visitChildren(findChild(element, 'w:rt'))
        return add(createText(')'), format)
      case 'w:footnoteReference':
      case 'w:endnoteReference': {
        const type = name === 'w:footnoteReference' ? 'footnote' : 'endnote'
        const reference = context.referToNote(type, getAttribute(element, 'w:id')?.value ?? '')
        return reference && add(reference, format)
      }
      case 'm:oMath': {
        const padded = convertFormula(element, context.warnings)
        const tex = padded.replace(/^(?:\\ |\s)+/, '').replace(/(?:\\ |\s)+$/, '')
        const delimiter = getName(element.parentElement!) === 'm:oMathPara' ? '$$' : '$'
        // A space that was typed inside the formula separates it from the text.
        const typed = element.textContent ?? ''
        if (/^\s/.test(typed) && !padded.startsWith(tex)) add(createText(' '), format)
        if (tex) add({ type: 'html', value: `${delimiter}${tex}${delimiter}` }, format)
        return /\s$/.test(typed) && !padded.endsWith(tex) ? add(createText(' '), format) : undefined
      }
      case 'w:drawing':
      case 'w:pict':
      case 'w:object': {
        const { images, blocks } = readDrawing(element, context)
        content.attached.push(...blocks)
        return images.forEach(image => add(image, format))
      }
    }
    const text = readText(element, format.font, context)
    if (text.trim() !== '') context.fields.forEach(field => (field.hasText ||= field.isInResult))
    if (text === '\t' && leader) add(createText(` ${leader} `), format)
    else if (text !== '') add(createText(text), format)
    else if (!name.endsWith('Pr') && name !== 'w:fldChar') visitChildren(element)
  }

  getChildren(paragraph).forEach(child => visit(child, { marks: [], font: '', size: DEFAULT_SIZE, isCode: false }))
  return content
}
