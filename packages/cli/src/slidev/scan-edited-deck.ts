import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { readFileSync } from 'node:fs'
import { matchesChecksums } from '../deck/deck-checksum.ts'

interface UnocssApi {
  getContext: () => { extract: (code: string, id: string) => Promise<void> }
}

const RE_DECK_SLIDE = /(?<!\.slide\.md)__slidev_(\d+)\.md$/
/** Matches code, which is skipped, or what can set a class: a script, a tag, or Comark attributes. */
const RE_MARKUP =
  /^(`{3}|~{3})[\s\S]+?^\1|`[^`\n]+`|(<script\b[\s\S]+?<\/script>|<[a-z](?:"[^"]*"|'[^']*'|[^"'<>])*>|\{(?:\.|class=)[^{}\n]+\})/gim

/** Returns a slide without its prose and code, which may still be the article's. */
export function extractMarkup(content: string): string {
  return [...content.matchAll(RE_MARKUP)].flatMap(match => match[2] ?? []).join('\n')
}

/** Makes UnoCSS scan the markup of a deck that was edited or written by hand. A generated deck uses no utilities. */
export function createScanEditedDeckPlugin({ data, entry }: Pick<ResolvedSlidevOptions, 'data' | 'entry'>): Plugin {
  let unocss: UnocssApi
  // Slidev replaces `data.entry` whenever it loads the deck.
  const editedVersions = new WeakMap<object, boolean>()
  const isEdited = () => {
    if (!editedVersions.has(data.entry)) editedVersions.set(data.entry, !matchesChecksums(readFileSync(entry, 'utf8')))
    return editedVersions.get(data.entry)
  }

  return {
    name: 'podium:scan-edited-deck',
    configResolved({ plugins }) {
      unocss = plugins.find(({ name }) => name === 'unocss:api')!.api as UnocssApi
    },
    transform: {
      filter: { id: RE_DECK_SLIDE },
      async handler(_, id) {
        const slide = data.slides[Number(RE_DECK_SLIDE.exec(id)![1]) - 1]
        if (slide && isEdited()) await unocss.getContext().extract(extractMarkup(slide.content), id)
      },
    },
  }
}
