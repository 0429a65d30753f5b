/** A worksheet's "Name: ____ Date: ____" belongs in the handout, not on a slide. */
import type { RootContent } from 'mdast'
import { toPlainText } from '#compiler/source'

const NAME_LABELS =
  "(?:(?:full|first|last|your|student(?:['’]s)?) )?name|surname|student|nom|prénom|vorname|nachname|nombre|apellidos?|" +
  'nome|cognome|naam|namn|navn|nimi|imię|jméno|имя|фамилия|الاسم|שם|名前|氏名|姓名|이름'
const RE_NAME_LABEL = new RegExp(`^(?:${NAME_LABELS})(?: (?:et|and|und|[yei]) \\p{L}+)?$`, 'iu')
const RE_BLANK = /[:：][\s_.…/]*|[_.…]{2}[\s_.…/]*/
const MAX_LINE_LENGTH = 300
const MAX_LABEL_LENGTH = 20

function readLine(block: RootContent): string {
  if (block.type === 'paragraph') return toPlainText(block.children)
  if (block.type !== 'table') return ''
  return block.children.flatMap(row => row.children.map(cell => toPlainText(cell.children))).join(' ')
}

/** Whether a block is nothing but short labels with blanks, and one of them asks for a name. */
function isNameLine(block: RootContent): boolean {
  const line = readLine(block)
  if (line.length > MAX_LINE_LENGTH) return false
  const labels = line.split(RE_BLANK).map(label => label.trim())
  // "Name:" alone may introduce what follows.
  const hasBlanks = labels.length > 2 || /[_.…]{2}/.test(line)
  return (
    hasBlanks &&
    labels.at(-1) === '' &&
    labels.every(label => label.length <= MAX_LABEL_LENGTH) &&
    labels.some(label => RE_NAME_LABEL.test(label))
  )
}

/** Whether a block is one more blank of the same form, such as "Class: ____". */
function isFormLine(block: RootContent): boolean {
  return /^[\p{L} ]{1,20}[:：]?[\s_.…/]*[_.…]{2}$/u.test(readLine(block).slice(0, MAX_LINE_LENGTH))
}

/** Keeps the name line before the first section off the slides. Later ones may be exercises. */
export function markNameLine(blocks: RootContent[]): RootContent[] {
  const start = blocks.findIndex((block, index) => isNameLine(block) || (index > 0 && block.type === 'heading'))
  const first = blocks[start]
  if (!first || first.type === 'heading') return blocks
  const next = blocks.findIndex((block, index) => index > start && !isFormLine(block))
  const [before, form, after] = [
    blocks.slice(0, start),
    blocks.slice(start, next < 0 ? undefined : next),
    next < 0 ? [] : blocks.slice(next),
  ]
  const createDirective = (name: string): RootContent => ({ type: 'html', value: `<!-- slide: ${name} -->` })
  // The directive applies from the heading or break before it to the one after it.
  const separate = (neighbour: RootContent | undefined) =>
    neighbour && neighbour.type !== 'heading' ? [createDirective('break')] : []
  return [...before, ...separate(before.at(-1)), createDirective('text'), ...form, ...separate(after[0]), ...after]
}
