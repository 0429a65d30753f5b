/** Takes out what leads to a slide that an edited deck has lost or moved: links, and the lead-ins of scripts. */
import type { SourceSlideInfo } from '@slidev/types'
import { existsSync, readFileSync } from 'node:fs'
import { listLeadIns } from '#compiler/notes'
import { decodeUrl } from '#compiler/utils'
import { getSlideId, readMergeBase } from '../deck/merge/merge-base.ts'

/** Code is matched so that a link in it is skipped. */
const RE_CODE_OR_LINK = /^(`{3,})[^`][\s\S]*?^\1|`[^`\n]+`|(?<!!)\[([^[\]\n]+)\]\(\/([^\s()/?#]+)(?:[/?#][^\s()]*)?\)/gm
const RE_LINK = /\[[^[\]\n]+\]\(\/([^\s()/?#]+)(?:[/?#][^\s()]*)?\)/g
/** A list item with nothing but links to slides, after an optional label. */
const RE_MENU_ITEM = /^(- (?:[^[\n]{1,50}[:–—] )?)(\[[^[\]\n]+\]\(\/[^\s()]+\)(?:, \[[^[\]\n]+\]\(\/[^\s()]+\))*)$\n?/gm
const RE_CLAUSE_END = /[,;:]$/

function removeLinks(markdown: string, isRemoved: (alias: string) => boolean): string {
  function pruneMenuItem(item: string, label: string, links: string): string {
    const kept = [...links.matchAll(RE_LINK)].flatMap(([link, alias]) => (isRemoved(alias!) ? [] : link))
    return kept.length > 0 ? label + kept.join(', ') + item.slice(label.length + links.length) : ''
  }

  return markdown
    .replace(RE_MENU_ITEM, pruneMenuItem)
    .replace(RE_CODE_OR_LINK, (match, _fence, text: string, alias?: string) =>
      alias && isRemoved(alias) ? text : match,
    )
}

/** A lead-in that was reworded by hand isn't found, and stays. */
function removeLeadIn(note: string, words: string): string {
  const start = note.indexOf(words)
  if (start < 0) return note

  const before = note.slice(0, start).trimEnd().replace(RE_CLAUSE_END, '.')
  return before + note.slice(start + words.length)
}

/**
 * @param slides those of the deck, which it changes
 * @param deck its text, whose checksums list the article's slides
 * @param article the path of the article, which marks the lead-ins
 */
export function followRemovedSlides(slides: SourceSlideInfo[], deck: string, article: string | undefined): void {
  const originalIds = [...(readMergeBase(deck)?.slides.keys() ?? [])]
  const shown = slides.filter(({ frontmatter }) => !frontmatter.hide && !frontmatter.disabled)
  const aliases = shown.map(({ frontmatter }) => String(frontmatter.routeAlias ?? ''))
  const ids = aliases.map(alias => getSlideId({ alias }))
  if (originalIds.length === 0 || ids.join() === originalIds.join()) return

  const removedIds = new Set(originalIds).difference(new Set(ids))
  const isRemoved = (alias: string) => removedIds.has(getSlideId({ alias: decodeUrl(alias) }))
  const leadIns = article && existsSync(article) ? listLeadIns(readFileSync(article, 'utf8')) : []

  for (const [index, slide] of shown.entries()) {
    slide.content = removeLinks(slide.content, isRemoved)
    slide.note &&= removeLinks(slide.note, isRemoved)

    const position = originalIds.indexOf(ids[index]!)
    if (!slide.note || position < 0 || originalIds[position + 1] === ids[index + 1]) continue

    for (const { ids: targets, words } of leadIns) {
      if (!targets.includes(aliases[index + 1]!)) slide.note = removeLeadIn(slide.note, words)
    }
  }
}
