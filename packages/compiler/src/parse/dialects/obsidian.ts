import type { Dialect, InlineMatch } from './dialect.ts'
import GithubSlugger from 'github-slugger'
import { isMediaFile } from '../../model/media.ts'
import { isInHeading, wrapInElement } from './dialect.ts'
import { collectInclude } from './shared/collected-content.ts'
import { isAloneOnLine } from './shared/lines.ts'

const RE_IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i

/** Obsidian notes: wikilinks, highlights and Dataview fields. */
export const obsidian: Dialect = {
  inline: [
    { pattern: /(?<!\[)(!?)\[\[([^[\]\n|*]+?)(?:\\?\|([^[\]\n]*))?\]\](?![([{:])/g, replace: convertWikiLink },
    {
      pattern: /(?<![=\p{L}\p{N}])==(?=[^\s=])((?:(?!==|\n[ \t]*\n)[\s\S]){1,400}?)(?<=[^\s=])==(?![=\p{L}\p{N}])/gu,
      replace: () => wrapInElement('strong', 2),
    },
    // Block IDs.
    { pattern: /[ \t]\^(?:[a-z0-9]{6}|[a-z0-9]+(?:-[a-z0-9]+)+)(?=[ \t]*$)/gm, replace: () => '' },
    { pattern: /[ \t]\^[\w-]+(?=[ \t]*$)/gm, replace: found => (isInHeading(found) ? '' : undefined) },
    // Inline fields and custom task states.
    { pattern: /(?<=[\p{L}\p{N}])::(?=[ \t]\S)/gu, replace: () => ':' },
    {
      pattern: /(?<=^[ \t]*[-*+][ \t])\[[-/<>]\](?=[ \t])/gm,
      replace: ({ match }) => (match[0] === '[-]' ? '☒' : '☐'),
    },
  ],
}

/**
 * Converts `[[note]]`, `[[note#Part|alias]]` and `![[image.png]]` to text, an internal link, an image or an include.
 */
function convertWikiLink({ match, text, collected, lineAt }: InlineMatch): string | undefined {
  const [tag, embeds, target = '', alias = ''] = match
  const start = match.index
  if (/^\s|\s$|^_?toc_?$/i.test(target) || !/\p{L}|^\d{4}-\d/u.test(target)) return undefined
  const [page = '', part = ''] = target.split('#')
  const name = page
    .split('/')
    .at(-1)!
    .replace(/\^.*$|\.md$/, '')
  if (embeds && (RE_IMAGE.test(page) || isMediaFile(page))) {
    const url = /xywh/i.test(part) ? target : page
    return `![${/^\d+(?:x\d+)?$/.test(alias) ? '' : alias}](<${url}>)`
  }
  if (embeds && isAloneOnLine(text, start, start + tag.length)) {
    const address = /\.\w+$/.test(page) ? page : `${page}.md`
    const fragment = target.slice(page.length + 1)
    return collectInclude(collected, { address, fragment, options: [], tag, line: lineAt(start) })
  }
  const label = alias.trim() || part.replace(/^\^.*/, '') || name
  return page === '' && part !== '' && !part.startsWith('^') ? `[${label}](#${new GithubSlugger().slug(part)})` : label
}
