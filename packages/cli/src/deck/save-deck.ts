/** Writes a compiled deck, merges it into a hand-edited one, or checks that the file is up to date. */
import type { Problem } from '../log/format-problems.ts'
import type { CommittedDeck } from './committed-deck.ts'
import type { CompiledSources } from './compile-sources.ts'
import type { GeneratedDeck } from './merge/merge-decks.ts'
import type { ArticleOptions } from './types.ts'
import type { DeckFiles } from './write-decks.ts'
import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { UserError } from '#base/errors'
import { projectRoot } from '#base/paths'
import { ArticleError } from '#compiler'
import { normalizeDeck } from '../slidev/checksum-block.ts'
import { findCommittedDeck, REGENERATE_HINT } from './committed-deck.ts'
import { compactDeck } from './compact-deck.ts'
import { addDeckChecksum } from './deck-checksum.ts'
import { parseProblems } from './deck-problems.ts'
import { compareReadingView } from './merge/compare-reading-view.ts'
import { listHiddenText } from './merge/hidden-text.ts'
import { addPartChecksums, mergeDecks } from './merge/merge-decks.ts'
import { writeMergedDeck } from './merge/write-merged-deck.ts'
import { writeDecks } from './write-decks.ts'

interface SavedDeck {
  /** As the article gives it. */
  text: string
  /** The file's text, if it keeps edits. */
  editedText?: string
  problems: Problem[]
}

function trimLines(deck: string): string {
  return normalizeDeck(deck)
    .replace(/[ \t]+$/gm, '')
    .trimEnd()
}

function assertFresh(path: string, text: string): void {
  if (!existsSync(path) || trimLines(readFileSync(path, 'utf8')) !== trimLines(addDeckChecksum(text)))
    throw new UserError(`${relative(projectRoot, path)} is out of date. Run "npm run deck" and commit the result`)
}

function reportEdits({ file }: CommittedDeck, effect: string): Problem[] {
  return parseProblems('warning', 'deck-edited', [`${file}: edited by hand, so ${effect}. ${REGENERATE_HINT}`])
}

/** Reports on an edited deck that stays as it is. */
function reportKeptDeck(deck: CommittedDeck, generated: GeneratedDeck): Problem[] {
  if (!deck.isMergeable) return reportEdits(deck, 'Podium uses it as it is and ignores changes to the article')
  return compareReadingView(deck.text, generated.text, deck.file)
}

async function generateCommittedDeck({ sources, deck, resolved, lookups }: CompiledSources): Promise<GeneratedDeck> {
  const included = lookups
    .listDependencies()
    .filter(path => path.endsWith('.md') && existsSync(path) && !lookups.customSlides.dependencies.has(path))
    .map((path): [string, string] => [path, readFileSync(path, 'utf8')])
  const hidden = listHiddenText(deck, [[sources.path, sources.source], ...included])

  return { text: await compactDeck(deck, sources.config!, resolved.comments, hidden), hidden }
}

async function saveMergedDeck(
  { path, file, text: saved }: CommittedDeck,
  generated: GeneratedDeck,
  files: DeckFiles,
  { check, isCommitted }: ArticleOptions,
): Promise<SavedDeck> {
  const merge = (text: string) => mergeDecks(text, generated, file)
  if (!check) await writeDecks([files])
  const { text, notices, warnings } = check ? merge(saved) : await writeMergedDeck(path, merge)

  if (check && isCommitted && text !== saved)
    throw new UserError(`${file} is out of date. To merge the article's changes, run "npm start" or "npm run export"`)

  const problems = [
    ...parseProblems('notice', 'deck-edited', notices),
    ...compareReadingView(text, generated.text, file),
    ...parseProblems('warning', 'deck-edited', warnings),
  ]
  return { text: generated.text, editedText: text, problems }
}

export async function saveDeck(
  compiled: CompiledSources,
  files: DeckFiles,
  options: ArticleOptions,
): Promise<SavedDeck> {
  const { check, isCommitted, edits = 'merge' } = options
  const isCommittedOutput = findCommittedDeck(compiled.sources)?.path === files.path
  const generated = isCommittedOutput ? await generateCommittedDeck(compiled) : undefined
  const text = generated ? addPartChecksums(generated) : compiled.deck.text

  // Read again, because it may have been saved in the meantime.
  const committed = findCommittedDeck(compiled.sources)
  const edited = committed?.isEdited && edits !== 'replace' ? committed : undefined
  if (generated && edited?.damage)
    throw new ArticleError(edited.file, edited.damage.line, edited.damage.message, 'deck-edited')
  if (generated && edited?.isMergeable && edits === 'merge') return saveMergedDeck(edited, generated, files, options)
  if (check && isCommitted) assertFresh(files.path, text)

  if (generated && (edited || edits === 'keep'))
    return { text, editedText: edited?.text, problems: edited ? reportKeptDeck(edited, generated) : [] }

  if (!check) await writeDecks([{ ...files, text }])
  const effect = 'this version of the talk is compiled from the article, without your edits'
  return { text, problems: edited ? reportEdits(edited, effect) : [] }
}
