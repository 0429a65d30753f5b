/** Converts Word formulas (Office Math, ECMA-376 part 1, 22.1) to TeX. */
import type { Element } from '@xmldom/xmldom'
import type { WarningSink } from '../types.ts'
import { decodeSymbols } from './decode-symbol-fonts.ts'
import {
  findChild,
  findChildren,
  findDescendants,
  getAttribute,
  getChildren,
  getName,
  readToggle,
  readValue,
} from './xml.ts'

/** `|` would end a table cell, and `<` could start a tag. */
const ESCAPES: Record<string, string> = {
  '\\': '\\backslash ',
  '^': '\\hat{}',
  '~': '\\sim ',
  '|': '\\vert ',
  '‖': '\\Vert ',
  '<': '\\lt ',
  '〈': '\\langle ',
  '〉': '\\rangle ',
}
const ACCENTS: Record<string, string> = {
  '\u0300': 'grave',
  '\u0301': 'acute',
  '\u0302': 'hat',
  '\u0303': 'tilde',
  '\u0304': 'bar',
  '\u0305': 'overline',
  '\u00AF': 'bar',
  '\u203E': 'bar',
  '\u0306': 'breve',
  '\u0307': 'dot',
  '\u0308': 'ddot',
  '\u030C': 'check',
  '\u20D6': 'overleftarrow',
  '\u20D7': 'vec',
  '\u20E1': 'overleftrightarrow',
}
/** Arrows that grow with their label. */
const ARROWS: Record<string, string> = {
  '→': 'xrightarrow',
  '←': 'xleftarrow',
  '↔': 'xleftrightarrow',
  '⇒': 'xRightarrow',
  '⇐': 'xLeftarrow',
  '⇔': 'xLeftrightarrow',
  '⇌': 'xrightleftharpoons',
}
const ALPHABETS: Record<string, string> = { 'double-struck': 'mathbb', 'script': 'mathcal', 'fraktur': 'mathfrak' }
const FONT_STYLES: Record<string, string> = { p: 'mathrm', b: 'mathbf', bi: 'boldsymbol' }

function escapeTex(text: string): string {
  return text.replaceAll(/[#$%&_{}\\^~|‖<〈〉]/g, character => ESCAPES[character] ?? `\\${character}`)
}

function convertRun(run: Element, warnings: WarningSink): string {
  const font = getAttribute(findChild(run, 'w:rPr', 'w:rFonts'), 'w:ascii')?.value ?? ''
  const stored = findDescendants(run, ['m:t', 'w:t'])
    .map(text => text.textContent)
    .join('')
  const text = decodeSymbols(stored, font, warnings)
  const properties = findChild(run, 'm:rPr')
  if (readToggle(findChild(properties, 'm:nor')) || getName(run) === 'w:r')
    return text.replaceAll(/([^\\^~|‖<〈〉]+)|./g, (all, plain) =>
      plain ? `\\text{${escapeTex(all)}}` : escapeTex(all),
    )
  // In an equation array, `&` is an alignment point.
  const isAligned = getName(run.parentElement!.parentElement!) === 'm:eqArr'
  const tex = (isAligned ? text.split('&') : [text]).map(part => escapeTex(part.replaceAll(/ (?=\S)/g, '\xA0')))
  const command = ALPHABETS[readValue(properties, 'm:scr') ?? ''] ?? FONT_STYLES[readValue(properties, 'm:sty') ?? '']
  return tex
    .map(part => (command && /\p{L}/u.test(part) ? `\\${command}{${part}}` : part))
    .join('&')
    .replaceAll('\xA0', '\\ ')
}

export function convertFormula(element: Element, warnings: WarningSink): string {
  const name = getName(element)
  if (name.endsWith('Pr')) return ''
  if (name === 'm:r' || name === 'w:r') return convertRun(element, warnings)
  const convertAll = (part: string, parent = element) =>
    findChildren(parent, `m:${part}`).map(child => convertFormula(child, warnings))
  const convert = (part: string) => convertAll(part).join('')
  const getOption = (option: string) => readValue(element, `${name}Pr`, `m:${option}`)
  const convertScripts = () => {
    const [below, above] = [convert('sub'), convert('sup')]
    return (below && `_{${below}}`) + (above && `^{${above}}`)
  }
  switch (name) {
    case 'm:sSup':
    case 'm:sSub':
    case 'm:sSubSup':
      return `{${convert('e')}}${convertScripts()}`
    case 'm:sPre':
      return `{}${convertScripts()}{${convert('e')}}`
    case 'm:f':
      return `${getOption('type') === 'noBar' ? '\\genfrac{}{}{0pt}{}' : '\\frac'}{${convert('num')}}{${convert('den')}}`
    case 'm:rad': {
      const degree = convert('deg')
      return `\\sqrt${degree && `[${degree}]`}{${convert('e')}}`
    }
    case 'm:nary':
      return `${escapeTex(getOption('chr') ?? '∫')}${convertScripts()} ${convert('e')}`
    case 'm:d': {
      const content = convertAll('e').join(escapeTex(getOption('sepChr') ?? '|'))
      const [open, close] = [getOption('begChr') ?? '(', getOption('endChr') ?? ')'].map(escapeTex)
      return `\\left${open || '.'}${content}\\right${close || '.'}`
    }
    case 'm:func':
      return `\\mathop{${convert('fName')}} ${convert('e')}`
    case 'm:limLow':
      return `\\underset{${convert('lim')}}{${convert('e')}}`
    case 'm:limUpp':
      return `\\overset{${convert('lim')}}{${convert('e')}}`
    case 'm:acc': {
      const accent = getOption('chr') ?? '\u0302'
      return `${ACCENTS[accent] ? `\\${ACCENTS[accent]}` : `\\overset{\\text{\xA0${escapeTex(accent)}}}`}{${convert('e')}}`
    }
    case 'm:bar':
      return `\\${getOption('pos') === 'top' ? 'overline' : 'underline'}{${convert('e')}}`
    case 'm:groupChr': {
      const character = getOption('chr') ?? '⏟'
      const side = getOption('pos') === 'top' ? 'over' : 'under'
      // The arrow is on the baseline, and the text is its label.
      const arrow = (getOption('vertJc') === 'bot') === (side === 'under') ? ARROWS[character] : undefined
      if (arrow) return side === 'under' ? `\\${arrow}{${convert('e')}}` : `\\${arrow}[{${convert('e')}}]{}`
      return `\\${side}${'⏟⏞'.includes(character) ? 'brace' : `set{${escapeTex(character)}}`}{${convert('e')}}`
    }
    case 'm:borderBox': {
      const isStruck = getChildren(findChild(element, 'm:borderBoxPr')).some(
        option => getName(option).startsWith('m:strike') && readToggle(option),
      )
      return `\\${isStruck ? 'cancel' : 'boxed'}{${convert('e')}}`
    }
    case 'm:m': {
      const rows = findChildren(element, 'm:mr').map(row => convertAll('e', row).join(' & '))
      return `\\begin{matrix}${rows.join(' \\\\ ')}\\end{matrix}`
    }
    case 'm:eqArr':
      return `\\begin{aligned}${convertAll('e').join(' \\\\ ')}\\end{aligned}`
    default:
      // `{{` would open a template tag.
      return getChildren(element)
        .map(child => convertFormula(child, warnings))
        .join('')
        .replaceAll(/\{(?=\{)/g, '{ ')
  }
}
