import type { DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { removeHtmlComments } from '../../model/html-comments.ts'
import { isPlaceholder } from './draft.ts'

const RE_SLIDE_START = /^(?:#|<!--\s*slide:\s*end)/
const RE_RULE = /^-{3,}$/gm

function checkEdit({ action, number, text }: Edit, { bySection, total }: SlideNumbers): string | undefined {
  if (number === undefined) return undefined
  if (number < 1 || number > total) return `there is no slide ${number}`

  const owner = bySection.find(numbers => numbers.includes(number))?.[0]
  if (action !== 'keep' && owner !== number)
    return owner
      ? `slide ${number} is part of slide ${owner}`
      : `Podium adds slide ${number} itself, so it can't be dropped`
  if (number === 1) return action === 'drop' ? "the cover can't be dropped" : undefined
  if (action === 'replace')
    return RE_SLIDE_START.test(text) ? undefined : `replace ${number} needs the whole slide below it, with its heading`
  return removeHtmlComments(text).replace(RE_RULE, '').trim()
    ? `${action} ${number} has text below it. To change the slide, replace it`
    : undefined
}

/** Lists why edits can't be applied. Each slide must be named exactly once. */
export function checkEdits(edits: Edit[], sections: DraftSection[], numbers: SlideNumbers): string[] {
  const counts = numbers.bySection.flatMap(([first], index) => {
    if (first === undefined) return []

    const own = edits.filter(({ number }) => number === first)
    const count = own.length
    if (isPlaceholder(sections[index]!) && own.some(({ action }) => action === 'replace'))
      return `slide ${first} has content that you can't see, so you can't replace it. Keep it`
    if (count === 1) return []
    if (count > 1) return `slide ${first} is named ${count} times`
    return first === 1 ? [] : `slide ${first} is missing. Keep, drop or replace it`
  })
  return [...edits.flatMap(edit => checkEdit(edit, numbers) ?? []), ...counts]
}
