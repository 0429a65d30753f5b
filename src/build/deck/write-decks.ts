import type { OutputFormat } from '../safe-write/overwrite.ts'
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import { writeAtomically } from '../atomic-write.ts'
import { formatManifest, MANIFEST_FILE, readManifest } from '../safe-write/generated-files-manifest.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath, statEntry } from '../safe-write/real-path.ts'

export interface DeckFiles {
  /** Path of the deck's Markdown file. */
  path: string
  text: string
  /** Images, fonts and copies of custom slides, by path. */
  assets: ReadonlyMap<string, Uint8Array>
  /** The article and the files that it refers to. */
  inputs: readonly string[]
}

/** Every release writes these generated keys into a deck's headmatter. */
export const DECK_FORMAT: OutputFormat = {
  name: 'a deck',
  isGenerated(content) {
    const [, headmatter = ''] = /^\uFEFF?---\r?\n([\s\S]*?)\n---/.exec(content.toString()) ?? []
    return [/^slides: \d+/m, /^totalMinutes: \d/m, /^titleTemplate: /m].every(key => key.test(headmatter))
  },
}

/** Images and fonts have a content hash in their name, so an existing file of that name is an earlier output. */
const RE_HASHED_NAME = /[-/\\][\da-f]{8}(?:-\d+)?\.(?!md$)\w+$/

function readIfFile(path: string): Buffer | undefined {
  return statEntry(resolveRealPath(path))?.isFile() ? readFileSync(path) : undefined
}

/**
 * Copies of custom slides keep their original names, so a manifest in `own/` records them.
 * @returns the updated manifest, if there is a copy to record
 */
function checkAssets({ path: deck, inputs }: DeckFiles, changed: readonly string[]): [string, Uint8Array][] {
  const folder = join(dirname(deck), 'own')
  const recorded = readManifest(folder)
  const previousDeck = readIfFile(deck)?.toString() ?? ''
  const copies: string[] = []
  for (const path of changed) {
    const name = relative(folder, path).replaceAll(sep, '/')
    const isHashed = RE_HASHED_NAME.test(path)
    // Earlier releases wrote no manifest, but their deck refers to each copy.
    const isCopy = recorded?.includes(name) || previousDeck.includes(`./own/${name}#`)
    const isGenerated = () => (isHashed || isCopy) && !statEntry(path)?.isSymbolicLink()
    assertCanOverwrite(path, { name: 'an asset', isGenerated }, { inputs })
    if (!isHashed && !recorded?.includes(name)) copies.push(name)
  }
  if (copies.length === 0) return []
  const manifest = join(folder, MANIFEST_FILE)
  assertCanOverwrite(manifest, { name: 'a manifest', isGenerated: () => recorded !== undefined })
  return [[manifest, Buffer.from(formatManifest([...(recorded ?? []), ...copies]))]]
}

function listChanges(deck: DeckFiles): [string, Uint8Array][] {
  const isChanged = ([path, content]: [string, Uint8Array]) => !readIfFile(path)?.equals(content)
  assertCanOverwrite(deck.path, DECK_FORMAT, { inputs: deck.inputs })
  const assets = [...deck.assets].filter(isChanged)
  const markdown: [string, Uint8Array] = [deck.path, Buffer.from(deck.text)]
  return [
    ...checkAssets(
      deck,
      assets.map(([path]) => path),
    ),
    ...assets,
    ...[markdown].filter(isChanged),
  ]
}

/** Checks all files before it writes one. Each deck is written after its assets, and unchanged files aren't touched. */
export async function writeDecks(decks: readonly DeckFiles[]): Promise<void> {
  for (const [path, content] of decks.flatMap(listChanges))
    await writeAtomically(path, draft => writeFile(draft, content))
}
