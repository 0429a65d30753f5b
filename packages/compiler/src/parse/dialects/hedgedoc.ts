import type { Heading, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import type { Dialect } from './dialect.ts'
import { slug } from 'github-slugger'
import { getSlugText } from '../../model/headings.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { visitFences } from '../scanner/visit-fences.ts'
import { containers } from './colon-directives.ts'
import { github } from './github.ts'
import { highlights } from './highlights.ts'
import { inlineFootnotes } from './pandoc/inline-footnotes.ts'
import { superscripts } from './pandoc/superscripts.ts'
import { siteTemplates } from './site-templates.ts'
import { RE_PRIVATE_DIRECTIVE } from './slidev.ts'
import { tableOfContents } from './table-of-contents.ts'

/** `js=`, `js=101` or `js=+`. Captures the first number, or the plus. */
const RE_NUMBERED = /^[\w#+-]*!?=(\d*|\+)!?(?=$| +\[)/
const RE_TAGS = /^tags ?[:：]/i

/** Gives each `js=+` the number that follows the previous numbered block. */
function continueLineNumbers(text: string): string {
  const lines = text.split('\n')
  let next = 1

  visitFences(lines, ({ at, marker, info, end }) => {
    const number = RE_NUMBERED.exec(info)?.[1]
    if (number === undefined) return !marker.startsWith(':')

    const first = number === '+' ? next : Number(number || 1)
    lines[at] = lines[at]!.replace('=+', `=${first}`)
    next = first + (end - at - 1)
    return true
  })
  return lines.join('\n')
}

function isTagsHeading(block: RootContent): block is Heading {
  return block.type === 'heading' && block.depth === 6 && RE_TAGS.test(toPlainText(block))
}

/** Turns `###### tags:` into a paragraph that is on no slide. */
function skipTags(blocks: RootContent[], { text, configuredIds }: TreeContext): RootContent[] {
  const result = [...blocks]
  let sectionEnd = text.length

  for (const [index, block] of [...blocks.entries()].reverse()) {
    if (block.type !== 'heading') continue

    const start = block.position?.start.offset ?? 0
    const section = text.slice(start, sectionEnd)
    sectionEnd = start
    // Without the heading, a directive or a config entry would hide something else.
    if (!isTagsHeading(block) || RE_PRIVATE_DIRECTIVE.test(section) || configuredIds.has(slug(getSlugText(block))))
      continue

    result[index] = { type: 'paragraph', children: block.children, position: block.position, data: { skipped: true } }
  }
  return markTitle(result)
}

/** A first heading beside the tags is the note's title. Nothing may precede it, so they move below it. */
function markTitle(blocks: RootContent[]): RootContent[] {
  const opening = blocks.slice(0, 2)
  const title = opening.find(block => block.type === 'heading' && block.depth === 1)
  const tags = opening.find(block => block.type === 'paragraph' && block.data?.skipped)
  if (!title?.position || !tags) return blocks

  const { end } = title.position
  const below = tags === opening[0] ? { ...tags, position: { start: end, end } } : tags
  return [withData(title, { isTitle: true }), below, ...blocks.slice(2)]
}

/** Notes from HedgeDoc, HackMD and CodiMD. */
export const hedgedoc: Dialect = {
  name: 'hedgedoc',
  selectors: {
    fence: /^(?:`{3,}|~{3,})(?:[\w#+-]*=(?:\d*|\+)!?|\w[\w#+-]*!=?)(?:$| +\[)/,
    markup: [/^#{6} tags ?[:：]/im],
  },
  extends: [containers, github, highlights, inlineFootnotes, siteTemplates, superscripts, tableOfContents],
  blocks: [{ detect: /=\+/, rewrite: continueLineNumbers }],
  tree: skipTags,
}
