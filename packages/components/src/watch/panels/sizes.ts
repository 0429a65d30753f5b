/** The heights of the watch's panels, in px. The script needs them to know how many rows a step has room for. */
import { VIEW_SIZE } from '#scenes/size'
import { countLines, LINE_HEIGHT } from './text.ts'

export const MARGIN = 1
export const GAP = 4
export const TITLE_HEIGHT = 26
export const MIN_ROW_HEIGHT = 23
/** Above a panel's rows, and below them. */
export const PANEL_PADDING = 2
export const BANNER_HEIGHT = 28
/** What a card takes besides its lines. */
export const CARD_SPACING = { padding: 6, gap: 4 }

const MAX_COMMAND_LINES = { slide: 2, phone: 5 }

/** The height of the longest command, with the gap below it. */
export function measureCommands(commands: readonly string[], width: number = VIEW_SIZE.width): number {
  const needed = commands.map(command => countLines(`$ ${command}`, width, { mono: true }))
  const maxLines = width < VIEW_SIZE.width ? MAX_COMMAND_LINES.phone : MAX_COMMAND_LINES.slide

  return Math.min(Math.max(...needed), maxLines) * LINE_HEIGHT + GAP + MARGIN
}

/** What a slide has left for etcd and for the panels. */
export function measureBody(commands: readonly string[], hasBanner: boolean): number {
  return VIEW_SIZE.height - measureCommands(commands) - MARGIN - (hasBanner ? BANNER_HEIGHT : 0)
}

export const measureTitle = (lines: number): number => TITLE_HEIGHT + (lines - 1) * MIN_ROW_HEIGHT

/** What the panels need for one row each. */
export function measureMinBody(panelCount: number): number {
  return panelCount * (measureTitle(1) + 2 * PANEL_PADDING + MIN_ROW_HEIGHT + GAP) - GAP
}

/** The height of a command's output, with the gap below it. */
export function measureOutput(lines: readonly string[] = []): number {
  return lines.length > 0 ? lines.length * LINE_HEIGHT + 2 * PANEL_PADDING + GAP : 0
}

export const measureCard = (lines: number): number => lines * LINE_HEIGHT + CARD_SPACING.padding + CARD_SPACING.gap
