import { removeHtmlComments } from '../../model/html-comments.ts'
import { scanSource } from '../../parse/scanner/scan-source.ts'
import { maskSpans } from '../../parse/scanner/spans.ts'

/** One entry of an answer's order. */
export interface Edit {
  action: 'keep' | 'drop' | 'replace' | 'add'
  /** Of the slide that it refers to. */
  number?: number
  /** The slide, or what the model wrote below a `keep` or a `drop`. */
  text: string
  /** Empty to remove the slide's script, and undefined to keep it. */
  script?: string
  /** Its `keep` names other slides too. */
  isInRange?: boolean
  /** Podium has removed something from its text. */
  hasRemoval?: boolean
}

/** It also matches the prompt's own `<!-- slide 4 -->`, which a model may copy. */
export const RE_EDIT_MARKER: RegExp =
  /^[ \t]*`?<!--\s*(keep|drop|delete|remove|replace|slide)(?: slides?)?:? +(\d[\d ,–-]{0,200})(?:[(:][^<>]*)?-->`?[ \t]*$/i
const RE_HEADING = /^ {0,3}##?\s/
const RE_FENCED_SLIDE = /^(`{3,})(?:markdown|md)?\n(#.*)\n\1$/s
const RE_RANGE = /(\d+)(?: *[–-] *(\d+))?/g
const MAX_RANGE_LENGTH = 1000

function parseNumbers(list: string): number[] {
  return [...list.matchAll(RE_RANGE)].flatMap(([, first, last = first]) => {
    const length = Math.min(Number(last) - Number(first) + 1, MAX_RANGE_LENGTH)
    return Array.from({ length }, (_, index) => Number(first) + index)
  })
}

function parseMarker(line: string): Edit[] {
  const [, word = '', list = ''] = RE_EDIT_MARKER.exec(line) ?? []
  const create = (action: Edit['action']) => (number: number) => ({ action, number, text: '' })
  const numbers = parseNumbers(list)
  if (/keep/i.test(word)) return numbers.map(number => ({ ...create('keep')(number), isInRange: numbers.length > 1 }))
  if (!/replace|slide/i.test(word)) return numbers.map(create('drop'))

  // One slide can replace several.
  return [...numbers.slice(1).map(create('drop')), ...numbers.slice(0, 1).map(create('replace'))]
}

/** Splits an answer's slides at markers and headings. The first edit has the text above them. */
export function parseEdits(slides: string): Edit[] {
  const { withoutCode, code, comments } = scanSource(slides)
  const outsideCode = maskSpans(slides, code.blocks).split('\n')
  const markup = maskSpans(withoutCode, [...comments.html, ...comments.hidden]).split('\n')

  const edits: Edit[] = [{ action: 'add', text: '' }]
  for (const [index, line] of slides.split('\n').entries()) {
    const markers = parseMarker(outsideCode[index]!)
    const last = edits.at(-1)!
    const awaitsSlide = last.action === 'replace' && last.number !== 1 && !removeHtmlComments(last.text).trim()
    const isHeading = RE_HEADING.test(markup[index]!)

    if (awaitsSlide && markers[0]?.action === 'replace' && markers[0].number === last.number) continue
    if (markers.length > 0) edits.push(...markers)
    else if (!isHeading) last.text += `${line}\n`
    // A comment above the heading would belong to the previous slide.
    else if (awaitsSlide) last.text = `${line}\n${last.text.trimStart()}`
    else edits.push({ action: 'add', text: `${line}\n` })
  }
  return edits.map(edit => ({ ...edit, text: edit.text.trim().replace(RE_FENCED_SLIDE, '$2') }))
}

export function getHeading(slide: string): string {
  return slide.split('\n')[0]!.trim()
}
