/** The authors on a title slide, whose lines break between names (SlideImprint.vue). */
import { createText } from '../../model/nodes.ts'
import { measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { countTextLines } from './measure.ts'

const WEIGHT = 600
/** A comma outside parentheses. */
const RE_NAME_SEPARATOR = /, (?![^()]*\))/

/** One `author` may list several names. The slide puts their commas back. */
export function splitNames(authors: string[]): string[] {
  return authors.flatMap(author => author.split(RE_NAME_SEPARATOR))
}

export function countNameLines(names: string[], size: number, width: number): number {
  let lines = 0
  let room = 0

  for (const name of names) {
    const text = `${name},`
    const nameWidth = measureContentWidths(toTextRuns([createText(text)], size, WEIGHT)).max
    if (nameWidth > room) {
      lines += countTextLines(text, size, width, WEIGHT)
      room = width
    }
    room -= nameWidth + size / 4
  }

  return lines
}
