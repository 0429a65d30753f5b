import type { PhrasingContent, RootContent } from 'mdast'
import { isCredit, isItalic, isText, RE_PLAIN_CREDIT } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'

/** What marks a sentence of a caption as a credit: a label, a licence, or a chain of agencies such as NASA/JPL. */
const RE_CREDIT_MARK =
  /^\(?(?:(?:Image|Photo) c|[Cc])redits?:|^(?:©|CC[ -]BY\b)|(?:^|[,:)] )(?:NASA|ESA|ESO|NOAA|USGS)\/\p{Lu}/u
/** A credit names someone, unlike "Source: the node that sends". */
const RE_DESCRIPTION = /^[^:]*:\s*\p{Ll}+ (?!.*\b(?:by|from|par)\b)/u

interface CreditedText {
  text: RootContent[]
  credits: PhrasingContent[][]
}

function splitCredit(block: RootContent, language: string): CreditedText {
  const uncredited = { text: [block], credits: [] }
  // The foot of a slide can't appear on a click.
  if (!isText(block) || block.data?.startsClick) return uncredited

  const flat = flattenInline(block.children)
  const [first, second] = block.children
  if (first?.type === 'emphasis' && second?.type === 'text' && second.value.startsWith('\n')) {
    const { credits } = splitCredit({ ...block, children: [first] }, language)
    const rest = { ...block, children: sliceInline(block.children, flattenInline([first]).length + 1, Infinity) }
    return credits.length > 0 ? { text: [rest], credits } : uncredited
  }

  const plain = toPlainText(block)
  const hasLabel = isCredit(block) || RE_PLAIN_CREDIT.test(plain) || plain.startsWith('©')
  if (hasLabel) return RE_DESCRIPTION.test(plain) ? uncredited : { text: [], credits: [block.children] }
  if (!isItalic(block)) return uncredited

  const hasCredit = splitSentences(flat, language).some(({ start, end }) =>
    [RE_CREDIT_MARK, RE_PLAIN_CREDIT].some(pattern => pattern.test(flat.slice(start, end))),
  )
  return hasCredit ? { text: [], credits: [block.children] } : uncredited
}

/** Separates the credits from an image's text. A caption in italics stays with the credit that ends or follows it. */
export function splitCredits(blocks: RootContent[], language: string): CreditedText {
  const parts = blocks.map((block, index): CreditedText => {
    const next = blocks[index + 1]
    // The image may be between the two.
    const isNextBlock = next?.data?.order === (block.data?.order ?? 0) + 1
    const precedesCredit = next && isNextBlock && splitCredit(next, language).credits.length > 0

    return precedesCredit && isText(block) && isItalic(block) && !block.data?.startsClick
      ? { text: [], credits: [block.children] }
      : splitCredit(block, language)
  })

  return { text: parts.flatMap(({ text }) => text), credits: parts.flatMap(({ credits }) => credits) }
}
