import type { Dialect } from './dialect.ts'
import { visitFences } from '../scanner/visit-fences.ts'
import { containers } from './colon-directives.ts'
import { formatContainerOpening } from './shared/format-markdown.ts'
import { getTagTitle, parseTagArguments } from './shared/tag-arguments.ts'

/** Admonition names that mdBook, Obsidian and javascript.info use on code fences that contain Markdown. */
const NAMES =
  'ad-[\\w-]+|admonish|admonition|smart|warn|warning|note|tip|info|important|caution|danger|hint|callout|alert|spoiler'
const RE_ADMONITION_FENCE = new RegExp(`^[ \\t]*(?:\`{3,}|~{3,})[ \\t]*(?:${NAMES})(?![\\w.-])`, 'm')
const RE_NAME = new RegExp(`^(?:${NAMES})(?![\\w.-])`)
/** Option lines at the top of an admonition. */
const RE_OPTION = /^[ \t]*(title|collapse|icon|color):(.*)$/

/** Converts fences such as ```` ```smart header="Why" ```` and ```` ```ad-note ```` to `:::` containers. */
function convertAdmonitionFences(text: string): string {
  const lines = text.split('\n')
  visitFences(lines, ({ at, indent, marker, info, end }) => {
    if (marker.startsWith(':')) return false
    const [name] = RE_NAME.exec(info) ?? []
    if (name === undefined) return true
    let title = getTagTitle(parseTagArguments(info.slice(name.length)))
    for (let i = at + 1; i < end; i++) {
      const [, option, value] = RE_OPTION.exec(lines[i]!) ?? []
      if (option === undefined || !name.startsWith('ad')) break
      lines[i] = ''
      title = option === 'title' ? value!.trim() : title
    }
    lines[at] = formatContainerOpening(indent, title)
    lines[end] = `${indent}:::`
    return false
  })
  return lines.join('\n')
}

/** Admonitions written as code fences in mdBook, Obsidian and javascript.info. */
export const admonitionFences: Dialect = {
  name: 'admonition-fences',
  unwrapsCode: true,
  selectors: { fence: RE_ADMONITION_FENCE },
  extends: [containers],
  blocks: [{ detect: RE_ADMONITION_FENCE, rewrite: convertAdmonitionFences }],
}
