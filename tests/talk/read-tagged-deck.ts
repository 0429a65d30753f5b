import { readFileSync } from 'node:fs'
import config from '../../deck.config.ts'
import { readNamedSources } from '../../src/named-diagrams.ts'
import { resolveProjectPath } from '../../src/paths.ts'
import { convertFencesToTags } from '../../src/slidev/node/fences/named-fences.ts'

/** Reads a committed deck as it is written, but with a `<Diagram>` for each Mermaid fence. */
export function readTaggedDeck(name: string): string {
  const { language } = config.decks.find(({ output }) => output === name)!
  const text = readFileSync(resolveProjectPath(name), 'utf8').replaceAll('\r\n', '\n')
  return convertFencesToTags(text, readNamedSources(language))
}
