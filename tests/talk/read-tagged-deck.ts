import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import config from '../../deck.config.ts'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { readNamedSources } from '../../packages/cli/src/named-diagrams.ts'
import { convertFencesToTags } from '../../packages/cli/src/slidev/fences/named-fences.ts'

/** Reads a committed deck as it is written, but with a `<Diagram>` for each Mermaid fence. */
export function readTaggedDeck(name: string): string {
  const { language } = config.decks.find(({ output }) => output === name)!
  const text = removeChecksums(readFileSync(resolveProjectPath(name), 'utf8'))
  return convertFencesToTags(text, readNamedSources(language))
}
