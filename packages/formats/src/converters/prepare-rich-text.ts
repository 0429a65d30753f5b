/** Removes the private content that pandoc would import from an RTF file. */
import type { WarningSink } from './types.ts'
import { strFromU8, strToU8 } from 'fflate'
import { isInvisibleOn, WHITE } from './colours.ts'

/** An escaped backslash, or the start of an image up to its data. */
const RE_IMAGE = /\\\\|\\pict\b(?:[^{}]|\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}){0,2000}/g
/** A control word with its parameter, an escaped character, a brace, or text. */
const RE_TOKEN = /\\([a-z]+)(-?\d+)? ?|\\'[\da-f]{2}|\\[\s\S]|[{}]|[^\\{}]+/gi
/** Groups whose content isn't document text. */
const RE_DESTINATION = /^(?:fonttbl|colortbl|stylesheet|info|pict|listtext|pntext)$/
/** List items, underlining, highlights and tabs, which pandoc renumbers, moves or drops. */
const RE_LOSSY_WORD = /^(?:ls|ul|tab|highlight|chcbpat)$/

/** Colours are indexes into the colour table, where 0 is automatic. */
interface GroupState {
  isText: boolean
  colour: number
  runFill: number
  paragraphFill: number
}

function readColourTable(text: string): (string | undefined)[] {
  const entries = /\\colortbl((?:[^{}]|\{[^{}]*\})*)/.exec(text)?.[1]?.split(';') ?? []
  return entries.map(entry =>
    /\\red(\d+) ?\\green(\d+) ?\\blue(\d+)/
      .exec(entry)
      ?.slice(1)
      .map(value => Number(value).toString(16).padStart(2, '0'))
      .join(''),
  )
}

function applyControlWord(state: GroupState, word: string, value: number): GroupState {
  if (word === 'cf') return { ...state, colour: value }
  if (['cb', 'chcbpat', 'highlight'].includes(word)) return { ...state, runFill: value }
  if (word === 'cbpat' || word === 'pard') return { ...state, paragraphFill: value }
  if (word === 'plain') return { ...state, colour: 0, runFill: 0 }
  return RE_DESTINATION.test(word) ? { ...state, isText: false } : state
}

/** Follows the cells of table rows. The returned function takes each control word and returns the current fill. */
function createCellTracker(): (word: string, value: number) => number {
  let [fills, pending, column, isInTable] = [[] as number[], 0, 0, false]
  return (word, value) => {
    if (word === 'trowd') fills = []
    else if (word === 'clcbpat') pending = value
    else if (word === 'cell') column++
    else if (word === 'row') column = 0
    else if (word === 'intbl' || word === 'pard') isInTable = word === 'intbl'
    else if (word === 'cellx') {
      fills.push(pending)
      pending = 0
    }
    return isInTable ? (fills[column] ?? 0) : 0
  }
}

/** Removes text in the colour of its background, and reports formatting that pandoc may change. */
function removeInvisibleText(text: string, warnings: WarningSink): string {
  const colours = readColourTable(text)
  const trackCell = createCellTracker()
  const outer: GroupState[] = []
  let state: GroupState = { isText: true, colour: 0, runFill: 0, paragraphFill: 0 }
  let cellFill = 0
  return text.replaceAll(RE_TOKEN, (token, word: string | undefined, parameter: string | undefined) => {
    if (token === '{') outer.push(state)
    else if (token === '}') state = outer.pop() ?? state
    else if (token === '\\*') state = { ...state, isText: false }
    else if (!state.isText) return token
    else if (word && word !== 'u') {
      state = applyControlWord(state, word, Number(parameter ?? 0))
      cellFill = trackCell(word, Number(parameter ?? 0))
      if (RE_LOSSY_WORD.test(word) && parameter !== '0') warnings.add('pandoc-formatting')
    } else if (token.trim() !== '') {
      const fill = state.runFill || state.paragraphFill || cellFill
      if (!isInvisibleOn(colours[state.colour], (fill && colours[fill]) || WHITE)) return token
      warnings.add('invisible-text')
      // The group ends the control word before it.
      return '{}'
    }
    return token
  })
}

/** Turns tracked deletions into hidden text (`\v`), which pandoc drops, and cropped images into unknown groups. */
export function prepareRichText(bytes: Uint8Array, warnings: WarningSink): Uint8Array {
  const text = strFromU8(bytes, true)
  if (/(?<!\\)\\v1?(?![a-z\d])/.test(text)) warnings.add('hidden-text')
  const prepared = removeInvisibleText(text, warnings)
    .replaceAll(/\\\\|\\deleted(?![a-z])/g, word => (word === '\\\\' ? word : '\\v'))
    .replaceAll(RE_IMAGE, image => {
      if (!/\\piccrop[lrtb][1-9]/.test(image)) return image
      warnings.add('uncroppable-image')
      return image.replace('\\pict', '\\*\\croppedimage')
    })
  return strToU8(prepared, true)
}
