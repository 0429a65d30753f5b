import type { CompiledSources } from './compile-sources.ts'
import type { HiddenText } from './merge/hidden-text.ts'
import type { GeneratedDeck } from './merge/merge-decks.ts'
import { existsSync, readFileSync } from 'node:fs'
import { compactDeck } from './compact-deck.ts'
import { hashSections } from './merge/hash-sections.ts'
import { listHiddenText } from './merge/hidden-text.ts'

export function readHiddenText({ sources, deck, lookups }: CompiledSources): HiddenText[] {
  const included = lookups
    .listDependencies()
    .filter(path => path.endsWith('.md') && existsSync(path) && !lookups.customSlides.dependencies.has(path))
    .map((path): [string, string] => [path, readFileSync(path, 'utf8')])
  return listHiddenText(deck, [[sources.path, sources.source], ...included])
}

export async function generateCommittedDeck(compiled: CompiledSources): Promise<GeneratedDeck> {
  const { sources, deck, resolved } = compiled
  const hidden = readHiddenText(compiled)
  const text = await compactDeck(deck, sources.config!, resolved.comments)
  return { text, hidden, sections: hashSections(readFileSync(sources.path, 'utf8')) }
}
