import type { Nodes } from 'mdast'

/** The releases whose slide breaks can be reproduced, oldest first. */
const RELEASES = ['8beba6ae', '9d3ebe8a', '1b90522f'] as const

/** Every rule that has moved slide breaks, and the last release without it. */
const ADDED_AFTER = {
  breaksLongTableWords: '9d3ebe8a',
  captionsLeadingImages: '8beba6ae',
  compilesDrawings: '9d3ebe8a',
  hidesCommentsAcrossCells: '9d3ebe8a',
  ignoresCommentsInEmptySections: '8beba6ae',
  joinsCjkLines: '9d3ebe8a',
  joinsMarpPages: '8beba6ae',
  keepsCodeWordsWhole: '8beba6ae',
  keepsDependentSentences: '8beba6ae',
  keepsKeysWithValues: '9d3ebe8a',
  keepsExcessCells: '9d3ebe8a',
  keepsPlaceholders: '9d3ebe8a',
  labelsCodeBlocks: '8beba6ae',
  measuresAuthorFont: '8beba6ae',
  measuresCodeSymbols: '9d3ebe8a',
  numbersFigures: '8beba6ae',
  parsesBadgeUrls: '9d3ebe8a',
  readsGridCells: '9d3ebe8a',
  readsHedgedFigures: '8beba6ae',
  readsLinkingAdverbs: '9d3ebe8a',
  readsPlainBarValues: '9d3ebe8a',
  readsSlidevPages: '9d3ebe8a',
  scalesTableHeaders: '8beba6ae',
  shortensDescriptions: '8beba6ae',
  titlesActivities: '8beba6ae',
  wrapsJapanesePhrases: '8beba6ae',
  keepsHeadingsOfHiddenPages: '9d3ebe8a',
  /** Shared by all the changes of 0.9. */
  usesV09Layout: '1b90522f',
} satisfies Record<string, (typeof RELEASES)[number]>

export type LayoutRules = Readonly<Record<keyof typeof ADDED_AFTER, boolean>>

function createRules(releaseIndex: number): LayoutRules {
  const entries = Object.entries(ADDED_AFTER).map(([rule, release]) => [rule, RELEASES.indexOf(release) < releaseIndex])
  return Object.fromEntries(entries) as LayoutRules
}

export const CURRENT_RULES: LayoutRules = createRules(RELEASES.length)

/** Oldest first. */
export const RELEASED_RULES: readonly LayoutRules[] = RELEASES.map((_, index) => createRules(index))

/** Whether this is the layout of a version that has `--download-images`. */
export function canDownloadImages(rules: LayoutRules): boolean {
  return !RELEASED_RULES.slice(0, RELEASES.indexOf('1b90522f')).includes(rules)
}

/** How a release, or today's Podium, lays out an article. */
export interface LayoutVersion {
  rules: LayoutRules
  /** Whether remote images are shown from their downloaded copies, which moves slide breaks too. */
  usesDownloads?: boolean
}

/** Gives a new node the rules of the one that it was made from. */
export function inheritRules<T extends Nodes>(node: T, from: Pick<Nodes, 'data'> | undefined): T {
  const rules = from?.data?.rules
  return rules ? { ...node, data: { ...node.data, rules } } : node
}

export function getRules(node: Nodes): LayoutRules {
  return node.data?.rules ?? CURRENT_RULES
}
