/** Turns all that happens in a watch into one chart for each step. A chart has only what its step draws. */
import type { Text, WatchCard, WatchPanel, WatchPanelsChart } from '#scenes/frames'
import type { StoryCard, WatchStory } from './watch-story.ts'
import { sum } from '#compiler/sum'
import { GAP, measureBody, measureCard, measureMinBody, measureOutput, TITLE_HEIGHT } from '../panels/sizes.ts'
import { foldItems, PRIORITY } from './fold-items.ts'
import { createPanel, sizePanels } from './fold-rows.ts'
import { estimateText } from './watch-story.ts'

/** Less than the step from one priority to the next. */
const IN_PANEL_BONUS = 0.5
/** In characters: what fits on a card's line. */
const LENGTH = { subject: 23, detail: 29 }

function estimateCardLines({ subject, details, writer }: StoryCard): number {
  const countLines = (text: Text, length: number) => (estimateText(text) > length ? 2 : 1)
  const detailLines = sum(details.map(detail => countLines(detail, LENGTH.detail)))

  return countLines(subject, LENGTH.subject) + detailLines + Number(writer !== undefined)
}

/** A revision stays longer while a panel shows its event. Their numbers show where some are left out. */
function createCards(story: WatchStory, step: number, panels: readonly WatchPanel[], height: number): WatchCard[] {
  const { focus, mentioned = [] } = story.steps[step]!
  const inPanels = new Set(panels.flatMap(({ rows }) => rows.map(({ revision }) => revision)))
  const isHighlighted = ({ revisions, step: start }: StoryCard) =>
    revisions.length > 0 ? revisions.some(revision => focus.includes(revision)) : start === step

  const items = story.cards.flatMap((card, index) => {
    const bonus = card.revisions.some(revision => inPanels.has(revision)) ? IN_PANEL_BONUS : 0
    const rank = card.step === step ? Math.min(card.priority, PRIORITY.outcome + IN_PANEL_BONUS) : card.priority
    const isMentioned = card.revisions.some(revision => mentioned.includes(revision))
    const limit = isMentioned ? PRIORITY.state : Infinity
    const priority = isHighlighted(card) ? PRIORITY.caption : Math.min(rank - bonus, limit)
    const size = measureCard(estimateCardLines(card))
    return card.step <= step ? [{ card, id: String(index), priority, size }] : []
  })

  return foldItems(items, height - TITLE_HEIGHT - GAP).flatMap(entry => {
    if (Array.isArray(entry)) return []

    const { step: start, priority, compactedAt = Infinity, ...content } = entry.card
    const state = { isNew: start === step, isHighlighted: isHighlighted(entry.card), isCompacted: compactedAt <= step }
    return { ...content, ...state, id: entry.id }
  })
}

/** Four panels leave room for fewer lines than a scene block has. */
function fitOutput(output: WatchPanelsChart['output'], height: number): WatchPanelsChart['output'] {
  if (!output || measureOutput(output.lines) <= height) return output

  const fitting = output.lines.filter((_, index) => measureOutput(output.lines.slice(0, index + 2)) <= height)
  return { ...output, lines: [...fitting, '…'] }
}

export function createCharts(story: WatchStory): WatchPanelsChart[] {
  const { steps, banner } = story
  const commands = steps.map(({ command }) => command)
  const fullHeight = measureBody(commands, banner !== undefined)
  const fullSizes = sizePanels(story, fullHeight)

  return steps.map((storyStep, step) => {
    const { focus, mentioned, ...fields } = storyStep
    const output = fitOutput(storyStep.output, fullHeight - measureMinBody(story.panels.length))
    const height = fullHeight - measureOutput(output?.lines)
    const sizes = output ? sizePanels(story, height) : fullSizes

    const panels = story.panels.map((panel, index) => createPanel(story, panel, sizes[index]!, step))
    return { type: 'watch-panels', ...fields, output, banner, panels, cards: createCards(story, step, panels, height) }
  })
}
