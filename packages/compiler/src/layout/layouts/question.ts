import type { RootContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { closingLine, columns } from '../../text/measure/geometry.ts'
import { measureInlineHeight } from '../../text/measure/heights.ts'
import { getFigureHeight, measureText } from './measure.ts'

/** The width that a button's number and padding take. Its vertical padding and the gap below it are in em. */
const BUTTON = { x: 120, padding: 0.8, gap: 0.45, border: 6, leading: 1.25 }
const PROMPT = { size: 28, leading: 1.25, gap: 18 }

/** How many choices fit below a question, and their length in characters. */
const CHOICE_LIMITS = { most: 5, longest: 70 }

/** Whether a figure is a list of short answers. */
export function isChoiceList(figure: RootContent): boolean {
  return (
    figure.type === 'list' &&
    figure.children.length <= CHOICE_LIMITS.most &&
    figure.children.every(item => toPlainText(item).length <= CHOICE_LIMITS.longest)
  )
}

function findChoiceSize(content: SlideContent, space: SlideSpace): number | undefined {
  const { figure, lead } = content
  if (figure?.type !== 'list') return undefined
  const prompts = lead.filter(({ data }) => data?.isPrompt)
  const others = lead.filter(block => !prompts.includes(block))
  const height =
    getFigureHeight({ ...content, lead: others }, space) -
    sum(
      prompts.map(({ children }) => measureText(children, PROMPT.size, columns.full, PROMPT.leading, 560) + PROMPT.gap),
    )
  return [...(prompts.length > 0 ? [] : [32, 28]), 25, 22, 20].find(size => {
    const measureChoice = ({ children }: (typeof figure.children)[number]) =>
      sum(
        children
          .filter(isParagraph)
          .map(row => measureInlineHeight(row.children, columns.full - BUTTON.x, size, BUTTON.leading)),
      )
    const spacing = (BUTTON.padding + BUTTON.gap) * size + BUTTON.border
    return sum(figure.children.map(item => measureChoice(item) + spacing)) - BUTTON.gap * size <= height
  })
}

/** Sizes the buttons of a question's choices. An outline's explanation is a closing line, or a caption if room is short. */
export function arrangeQuestion(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { lead, closing } = content
  const aboveClosing = space.isVerbatim && closing.length > 0 ? findChoiceSize(content, space) : undefined
  if (aboveClosing && aboveClosing >= closingLine.size)
    return { sizes: { text: aboveClosing, closing: closingLine.size } }

  const text = findChoiceSize({ ...content, lead: [...lead, ...closing], closing: [] }, space)
  return text ? { sizes: { text } } : undefined
}
