/** Gives each script of an answer to a section that can have it. */
import type { SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { formatComment, joinBlocks } from './draft.ts'
import { getHeading } from './parse-edits.ts'

const CLOSING_SECTION = '<!-- slide: end -->'

/** The closing slide that Podium adds has no section, until it gets a script. */
export function addClosingSection(edits: Edit[], { bySection, total }: SlideNumbers): Edit[] {
  const closing = edits.find(({ action, number, script }) => action === 'keep' && number === total && script)
  if (!closing || bySection.some(numbers => numbers.includes(total))) return edits

  return [...edits, { action: 'add', text: CLOSING_SECTION, script: closing.script }]
}

/** In an outline that can't have scripts, they become remarks, so that the author still gets them. */
export function convertScriptsToRemarks(edits: Edit[]): Edit[] {
  const remarks = edits.flatMap(({ number, text, script }, position) => {
    const slide = position === 0 || number ? `slide ${number ?? 1}` : getHeading(text)
    return script ? formatComment('model', `Unused script for ${slide}: ${script.replace(/\s+/g, ' ')}`) : []
  })

  return edits.map((edit, position) => ({
    ...edit,
    text: position === 0 ? joinBlocks([edit.text, ...remarks]) : edit.text,
    script: undefined,
  }))
}
