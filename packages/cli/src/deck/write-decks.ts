import type { OutputFormat } from '../safe-write/overwrite.ts'
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { backUpFile, computeChecksum } from '../safe-write/backup.ts'
import {
  formatManifest,
  listEditedFiles,
  MANIFEST_FILE,
  readChecksums,
  readManifest,
} from '../safe-write/generated-files-manifest.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath, statEntry } from '../safe-write/real-path.ts'
import { isCompactDeck } from '../slidev/restore-deck.ts'
import { addDeckChecksum, hasDeckChecksum, isEditedDeck, isUntouchedVersion } from './deck-checksum.ts'
import { listStubChanges, removeStub } from './stub-changes.ts'

export interface DeckFiles {
  /** Path of the deck's Markdown file. */
  path: string
  /** Undefined leaves that file as it is. */
  text?: string
  /** Images, fonts and copies of custom slides, by path. */
  assets: ReadonlyMap<string, Uint8Array>
  /** The stubs of the deck's Slidev roots, by path. */
  stubs?: ReadonlyMap<string, string>
  /** The article and the files that it refers to. */
  inputs: readonly string[]
}

/** Every release writes these generated keys into a deck's headmatter. */
export const DECK_FORMAT: OutputFormat = {
  name: 'a deck',
  isGenerated(content) {
    const [, headmatter = ''] = /^\uFEFF?---\r?\n([\s\S]*?)\n---/.exec(content.toString()) ?? []
    if (isUntouchedVersion(content.toString())) return true
    return [/^slides: \d+/m, /^totalMinutes: \d/m, /^titleTemplate: /m].every(key => key.test(headmatter))
  },
}

/** Whether Podium wrote this deck, and nobody has edited it since. */
export function isUneditedDeck(content: Buffer): boolean {
  return DECK_FORMAT.isGenerated(content) && !isEditedDeck(content.toString())
}

/** Images and fonts have a content hash in their name, so an existing file of that name is an earlier output. */
const RE_HASHED_NAME = /[-/\\][\da-f]{8}(?:-\d+)?\.(?!md$)\w+$/

function readIfFile(path: string): Buffer | undefined {
  return statEntry(resolveRealPath(path))?.isFile() ? readFileSync(path) : undefined
}

interface Changes {
  files: [path: string, content: Uint8Array][]
  /** Those of the files that the user has edited. */
  edited: string[]
}

/** Copies of custom slides keep their original names, so a manifest in `own/` records them. */
function listAssetChanges({ path: deck, assets, inputs }: DeckFiles): Changes {
  const files = [...assets].filter(([path, content]) => !readIfFile(path)?.equals(content))
  const folder = join(dirname(deck), 'own')
  const recorded = readManifest(folder)
  const previousDeck = readIfFile(deck)?.toString() ?? ''
  const copies = new Map<string, string>()
  for (const [path, content] of files) {
    const name = relative(folder, path).replaceAll(sep, '/')
    const isHashed = RE_HASHED_NAME.test(path)
    // Earlier releases wrote no manifest, but their deck refers to each copy.
    const isCopy = recorded?.includes(name) || previousDeck.includes(`./own/${name}#`)
    const isGenerated = () => (isHashed || isCopy) && !statEntry(path)?.isSymbolicLink()
    assertCanOverwrite(path, { name: 'an asset', isGenerated }, { inputs })
    if (!isHashed) copies.set(name, computeChecksum(content))
  }
  if (copies.size === 0) return { files, edited: [] }
  const manifest = join(folder, MANIFEST_FILE)
  assertCanOverwrite(manifest, { name: 'a manifest', isGenerated: () => recorded !== undefined })
  const checksums = { ...readChecksums(folder), ...Object.fromEntries(copies) }
  return {
    files: [[manifest, Buffer.from(formatManifest([...(recorded ?? []), ...copies.keys()], checksums))], ...files],
    edited: listEditedFiles(folder, copies.keys()).map(name => join(folder, name)),
  }
}

function listChanges(deck: DeckFiles): Changes & { stale: string[] } {
  const { path, inputs, stubs = new Map<string, string>() } = deck
  if (deck.text !== undefined) assertCanOverwrite(path, DECK_FORMAT, { inputs })
  const changes = listAssetChanges(deck)
  const { changed, stale } = listStubChanges(path, stubs, DECK_FORMAT)
  // A slide is transformed as soon as it is written, so its components come first.
  for (const [stub, code] of changed) changes.files.unshift([stub, Buffer.from(code)])
  if (deck.text === undefined) return { ...changes, stale }

  const text = addDeckChecksum(deck.text)
  const previous = readIfFile(path)?.toString()
  if (previous !== text) changes.files.push([path, Buffer.from(text)])
  // Earlier releases wrote the talk's decks without a checksum, so those may have been edited.
  const isUnknown = (content: string) => isCompactDeck(text) && !hasDeckChecksum(content)
  if (previous && !isUntouchedVersion(previous) && (isEditedDeck(previous) || isUnknown(previous)))
    changes.edited.push(path)
  return { ...changes, stale }
}

/** Checks all files before it writes one. Each deck is written after its assets, and unchanged files aren't touched. */
export async function writeDecks(decks: readonly DeckFiles[]): Promise<void> {
  for (const { files, edited, stale } of decks.map(listChanges)) {
    for (const path of edited) backUpFile(path)
    for (const [path, content] of files) await writeAtomically(path, draft => writeFile(draft, content))
    stale.forEach(removeStub)
  }
}
