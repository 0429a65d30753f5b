/** A phone has no room for many panels in readable type, so each step opens the one that it is about. */
import type { Panel, PanelsChart, Row } from './layout.ts'

/** What a watcher gets in this step: the row that the caption is about, or else its newest. */
export function findCurrentRow({ rows }: Panel): Row | undefined {
  const labelled = rows.filter(({ kind, label }) => label && kind !== 'fold')
  return labelled.findLast(({ isHighlighted }) => isHighlighted) ?? labelled.findLast(({ isNew }) => isNew)
}

/** A watcher that acts comes first. Of several that only receive, the last is usually the most selective. */
function findSubject({ cards, panels }: PanelsChart): number {
  const writer = cards.findLast(({ isHighlighted }) => isHighlighted)?.writer?.panel
  const current = panels.map(findCurrentRow)
  const highlighted = current.findLastIndex(row => row?.isHighlighted)

  return writer ?? (highlighted >= 0 ? highlighted : current.findLastIndex(row => row))
}

/** Returns the index of each step's open panel. A step that concerns no watcher keeps the previous one. */
export function listOpenPanels(charts: readonly PanelsChart[]): number[] {
  const subjects = charts.map(findSubject)
  return subjects.map((_, step) => subjects.slice(0, step + 1).findLast(panel => panel >= 0) ?? 0)
}
