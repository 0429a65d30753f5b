import type { Deck } from '#compiler'
import type { DeckEntry } from '#compiler/config'
import { isDeepStrictEqual } from 'node:util'
import { parseSync } from '@slidev/parser'
import { getSlideMinutes, serializeDeck } from '#compiler'
import { readNamedSources } from '../named-diagrams.ts'
import { NEEDS_CHECKSUMS } from '../slidev/checksum-block.ts'
import { convertTagsToFences } from '../slidev/fences/named-fences.ts'
import { DRAWS_FENCES } from '../slidev/fences/restore-fences.ts'
import { ARTICLE_END, ARTICLE_START, CONFIG_REFERENCE, listRunningTimes } from '../slidev/restore-deck.ts'

/** In a note's `<pre>`, these are safe as they are. Two dashes could end the note. */
const RE_HARMLESS_ENTITY = /&#(?:34|39|43|46|58|61|95|123|125);|(?<!&#45;)&#45;(?!&#45;)/g

function compactNote(note: string, articleRanges: [number, number][], time: string): string {
  const lines = note.split('\n')
  for (const [first, last] of articleRanges.toReversed()) {
    lines.splice(last, 0, ARTICLE_END)
    lines.splice(first - 1, 0, ARTICLE_START)
  }
  return lines
    .slice(time && lines[0] === time ? 2 : 0)
    .join('\n')
    .replace(/^<pre><code>[^<]*/gm, code =>
      code.replace(RE_HARMLESS_ENTITY, entity => String.fromCharCode(Number(entity.slice(2, -1)))),
    )
}

function compactHeadmatter(
  { title, look, moved = {}, ...rest }: Record<string, any>,
  config: DeckEntry,
): Record<string, any> {
  const shared = config.headmatter ?? {}
  const ownMoved = Object.entries(moved).filter(([id]) => !Object.hasOwn((shared.moved ?? {}) as object, id))
  return {
    title,
    ...CONFIG_REFERENCE,
    ...DRAWS_FENCES,
    ...NEEDS_CHECKSUMS,
    look: isDeepStrictEqual(look, shared.look) ? undefined : look,
    moved: ownMoved.length > 0 ? Object.fromEntries(ownMoved) : undefined,
    ...rest,
  }
}

/**
 * Returns a deck as it is committed: with Mermaid fences, without line numbers, and without what `restoreDeck` can derive.
 * @param deck the compiled deck
 * @param config its entry in the built-in config
 * @param comments lines of a comment for a slide's front matter, by slide key
 */
export async function compactDeck(
  deck: Deck,
  config: DeckEntry,
  comments: ReadonlyMap<string, string[]> = new Map(),
): Promise<string> {
  const { slides } = parseSync(deck.text, config.output)
  deck.slides.forEach((slide, at) => {
    if (getSlideMinutes(slide) !== 1) slides[at]!.frontmatter.minutes ??= getSlideMinutes(slide)
  })
  const times = await listRunningTimes(slides.map(({ frontmatter }) => frontmatter))
  const diagrams = readNamedSources(config.language)
  const header = [
    `Edit this file or ${config.article}. Podium merges the two.`,
    '"npm run deck" regenerates this file, and keeps a backup of your edits.',
  ]
  return serializeDeck(
    slides.map(({ frontmatter: { source, articleNotes = [], ...frontmatter }, content, note = '' }, at) => {
      const isTitleRepeated = content.split('\n', 1)[0] === `# ${frontmatter.title}`
      return {
        comment: at === 0 ? header : comments.get(deck.slides[at]!.id),
        frontmatter:
          at === 0
            ? compactHeadmatter(frontmatter, config)
            : { ...frontmatter, title: isTitleRepeated ? undefined : frontmatter.title },
        content: convertTagsToFences(content, diagrams),
        note: compactNote(note, articleNotes, times[at]!),
      }
    }),
  )
}
