import type { DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { isInHtmlComment, removeHtmlComments } from '../../model/html-comments.ts'
import { isPlaceholder } from './draft.ts'

/** Why an answer can't be used. */
export interface Rejection {
  /** For the model. */
  reasons: string[]
  /** For the user, who never sees the format of an answer. */
  summary: string
}

const RE_SLIDE_START = /^(?:#|<!--\s*slide:\s*end)/
const RE_RULE = /^-{3,}$/gm

function checkEdit(
  { action, number, text, script, isInRange }: Edit,
  { bySection, total }: SlideNumbers,
): string | undefined {
  if (number === undefined) return undefined
  if (number < 1 || number > total) return `there is no slide ${number}`

  const owner = bySection.find(numbers => numbers.includes(number))?.[0]
  if (script && isInRange) return 'a script is below a range of slides. Put each below the keep of its own slide'
  if (script && owner && owner !== number)
    return `slide ${number} is part of slide ${owner}, which has the script of both`
  if (action !== 'keep' && owner !== number)
    return owner
      ? `slide ${number} is part of slide ${owner}`
      : `Podium adds slide ${number} itself, so it can't be dropped`
  if (number === 1) return action === 'drop' ? "the cover can't be dropped" : undefined
  if (action === 'replace')
    return RE_SLIDE_START.test(text) ? undefined : `replace ${number} needs the whole slide below it, with its heading`
  if (isInHtmlComment(text)) return `a comment below ${action} ${number} isn't closed. End it with -->`
  return removeHtmlComments(text).replace(RE_RULE, '').trim()
    ? `${action} ${number} has text below it. To change the slide, replace it`
    : undefined
}

function checkCount(count: number, number: number): Rejection | undefined {
  if (count > 1)
    return {
      reasons: [`slide ${number} is named ${count} times`],
      summary: `it has several versions of slide ${number}`,
    }
  if (count === 1 || number === 1) return undefined

  const summary = `it doesn't make clear what becomes of slide ${number}`
  return { reasons: [`slide ${number} is missing. Keep, drop or replace it`], summary }
}

/** Returns why edits can't be applied. Each slide must be named exactly once. */
export function checkEdits(edits: Edit[], sections: DraftSection[], numbers: SlideNumbers): Rejection | undefined {
  const invalid = edits.flatMap((edit): Rejection[] => {
    const reason = checkEdit(edit, numbers)
    return reason ? [{ reasons: [reason], summary: `its change to slide ${edit.number} can't be applied` }] : []
  })

  const miscounted = numbers.bySection.flatMap(([first], index): Rejection | [] => {
    if (first === undefined) return []

    const own = edits.filter(({ number }) => number === first)
    const replacesPlaceholder = isPlaceholder(sections[index]!) && own.some(({ action }) => action === 'replace')
    if (!replacesPlaceholder) return checkCount(own.length, first) ?? []

    return {
      reasons: [`slide ${first} has content that you can't see, so you can't replace it. Keep it`],
      summary: `it rewrites slide ${first}, which uses your own files or markup`,
    }
  })

  const rejections = [...invalid, ...miscounted]
  return rejections[0] && { reasons: rejections.flatMap(({ reasons }) => reasons), summary: rejections[0].summary }
}
