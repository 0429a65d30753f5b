import type { Dialect, InlineMatch } from './dialect.ts'
import GithubSlugger from 'github-slugger'
import { isMediaFile } from '../../model/media.ts'
import { admonitionFences } from './admonition-fences.ts'
import { isInHeading } from './dialect.ts'
import { github } from './github.ts'
import { highlights } from './highlights.ts'
import { looseEmphasis } from './loose-emphasis.ts'
import { inlineFootnotes } from './pandoc/inline-footnotes.ts'
import { collectInclude } from './shared/collected-content.ts'
import { isAloneOnLine } from './shared/lines.ts'
import { siteTemplates } from './site-templates.ts'

const RE_IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i

/** Obsidian notes: wikilinks, block IDs and Dataview fields. Foam, Dendron and Logseq have the same links. */
export const obsidian: Dialect = {
  name: 'obsidian',
  selectors: {
    projectFiles: ['.obsidian', '.foam', 'dendron.yml', 'logseq'],
    frontmatter: /^(?:cssclass(?:es)?|dg-publish):/m,
    fence: /^`+(?:dataview|ad-)/,
    markup: [
      /(?<![\w)\]])!\[\[\p{L}[^[\]\n]*\]\]|!\[\[[^[\]\n]+\.\w{2,4}(?:[|#][^[\]\n]*)?\]\]/u,
      // A link with a label or a heading.
      /(?<![\w)[\]])\[\[(?:[\p{L}\p{N}][^[\]|#\n]*(?<! )(?:\\?\||#)|#)[\p{L}\p{N}^][^[\]\n]+\]\](?![([])/u,
      // A callout that folds, or of a kind that GitHub lacks.
      /^[ \t>]*>[ \t]*\[!(?:\w+\][+-]|(?:abstract|summary|info|todo|question|success|example|quote)\])/im,
      // A task in progress, Dataview's fields, and a block ID.
      /^[ \t]*- \[\/\] /m,
      /\[\p{L}[\p{L} -]{0,30}:: [^[\]\n]+\]|^\p{Lu}[\p{L}-]{0,30}:: [^\n]+\n\p{Lu}[\p{L}-]{0,30}:: /mu,
      /[ \t]\^(?=[a-z]*\d)(?=\d*[a-z])[a-z\d]{6}$/m,
    ],
  },
  extends: [admonitionFences, github, highlights, inlineFootnotes, looseEmphasis, siteTemplates],
  inline: [
    { pattern: /(?<!\[)(!?)\[\[([^[\]\n|*]+?)(?:\\?\|([^[\]\n]*))?\]\](?![([{:])/g, replace: convertWikiLink },
    // Block IDs.
    { pattern: /[ \t]\^(?:[a-z0-9]{6}|[a-z0-9]+(?:-[a-z0-9]+)+)(?=[ \t]*$)/gm, replace: () => '' },
    { pattern: /[ \t]\^[\w-]+(?=[ \t]*$)/gm, replace: found => (isInHeading(found) ? '' : undefined) },
    // Inline fields and custom task states.
    {
      pattern: /(?<=(?:^[ \t>*+-]{0,12}|[[(])[\p{L}\p{N}*_-]{1,30}(?: [\p{L}\p{N}*_-]{1,30})?)::(?=[ \t]\S)/gmu,
      replace: () => ':',
    },
    {
      pattern: /(?<=^[ \t]*[-*+][ \t])\[[-/<>]\](?=[ \t])/gm,
      replace: ({ match }) => (match[0] === '[-]' ? '☒' : '☐'),
    },
  ],
}

/**
 * Converts `[[note]]`, `[[note#Part|alias]]` and `![[image.png]]` to text, an internal link, an image or an include.
 */
function convertWikiLink({ match, text, collected, lineAt, isLinkLabel }: InlineMatch): string | undefined {
  const [tag, embeds, target = '', alias = ''] = match
  const start = match.index
  if (/^\s|\s$|^_?toc_?$/i.test(target) || !/\p{L}|^\d{4}-\d/u.test(target)) return undefined
  if (isLinkLabel(target)) return undefined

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
