import type { GeneratedDeck } from '../../src/deck/merge/merge-decks.ts'
import { compile } from '#compiler'
import { compactDeck } from '../../src/deck/compact-deck.ts'
import { hashSections } from '../../src/deck/merge/hash-sections.ts'
import { listHiddenText } from '../../src/deck/merge/hidden-text.ts'
import { addPartChecksums } from '../../src/deck/merge/merge-decks.ts'

/** Compiles an article as the talk's are. */
export async function generate(source: string, included = ''): Promise<GeneratedDeck> {
  const deck = compile(source, { file: 'a.md', language: 'en', findText: () => included })
  const hidden = listHiddenText(deck, [
    ['a.md', source],
    ['part.md', included],
  ])
  const text = await compactDeck(deck, { article: 'a.md', language: 'en', output: 'none.md' })
  return { text, hidden, sections: hashSections(source) }
}

/** Returns the file that `npm run deck` would write. */
export async function createDeck(source: string, included?: string): Promise<string> {
  return addPartChecksums(await generate(source, included))
}

export function formatSection(id: string): string {
  return `## About ${id} {#${id}}\n\n<!-- note: Private ${id}. -->\n\nThe text of ${id} is short.\n\n%% Draft of ${id} %%\n`
}

const CLOSING = '## Thanks\n\n<!-- slide: end -->\n\n<!-- note: Private ending. -->\n\nAsk away.\n'

export const SECTION_IDS = ['pods', 'nodes', 'leases', 'labels', 'quotas']
export const SAMPLE_ARTICLE = `# Course\n\n${SECTION_IDS.map(formatSection).join('\n')}\n${CLOSING}`
