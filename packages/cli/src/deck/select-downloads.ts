import type { CompiledSources } from './compile-sources.ts'
import type { DeckEdits } from './merge/describe-edits.ts'
import type { PublishedDownload } from './types.ts'

/** Returns the downloads by URL, without those that only a slide that was removed by hand links to. */
export function selectDownloads(
  { deck, downloads }: CompiledSources,
  edits: DeckEdits | undefined,
): Record<string, PublishedDownload> {
  const published = [...downloads.published]
  if (!edits) return Object.fromEntries(published)

  const blocks = deck.publicBlocks.filter(
    block => !edits.omittedLines.some(({ first, last }) => first <= block.first && block.first <= last),
  )
  const shown = JSON.stringify([blocks, edits.slides.map(({ after }) => after)])
  return Object.fromEntries(
    published.filter(([url, { href }]) => shown.includes(`"url":${JSON.stringify(url)}`) || shown.includes(href)),
  )
}
