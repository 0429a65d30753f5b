import type { Dialect } from './dialect.ts'
import { readArguments, titleOf } from './parts/arguments.ts'
import { boxOpening, eachFence } from './parts/fences.ts'

/**
 * Names of boxes that some tools write as code, for all that they hold Markdown: mdBook, Obsidian and javascript.info.
 */
const NAMES
  = 'ad-[\\w-]+|admonish|admonition|smart|warn|warning|note|tip|info|important|caution|danger|hint|callout|alert|spoiler'
/** Whether a text may have such boxes. */
const RE_BOX_FENCE = new RegExp(`^[ \\t]*(?:\`{3,}|~{3,})[ \\t]*(?:${NAMES})(?![\\w.-])`, 'm')
const RE_NAME = new RegExp(`^(?:${NAMES})(?![\\w.-])`)
/** Lines at a box's top that say how it looks or what it is called. */
const RE_OPTION = /^[ \t]*(title|collapse|icon|color):(.*)$/

/** Boxes that are written as code, as boxes: ```` ```smart header="Why" ````, ```` ```ad-note ````. */
function fromBoxFences(text: string): string {
  const lines = text.split('\n')
  eachFence(lines, ({ at, margin, mark, info, end }) => {
    if (mark.startsWith(':'))
      return false
    const [name] = RE_NAME.exec(info) ?? []
    if (name === undefined)
      return true
    let title = titleOf(readArguments(info.slice(name.length)))
    for (let i = at + 1; i < end; i++) {
      const [, option, value] = RE_OPTION.exec(lines[i]!) ?? []
      if (option === undefined || !name.startsWith('ad'))
        break
      lines[i] = ''
      title = option === 'title' ? value!.trim() : title
    }
    lines[at] = boxOpening(margin, title)
    lines[end] = `${margin}:::`
    return false
  })
  return lines.join('\n')
}

/** Boxes of mdBook, Obsidian and javascript.info that are written as code. */
export const boxFences: Dialect = {
  blocks: [{ sign: RE_BOX_FENCE, rewrite: fromBoxFences }],
}
