/** Prepares to write a compiled deck or to merge it into a hand-edited one, or checks that the file is up to date. */
import type { Problem } from '../log/format-problems.ts'
import type { CommittedDeck } from './committed-deck.ts'
import type { CompiledSources } from './compile-sources.ts'
import type { DeckEdits } from './merge/describe-edits.ts'
import type { GeneratedDeck, MergedDeck } from './merge/merge-decks.ts'
import type { ArticleOptions } from './types.ts'
import type { DeckFiles } from './write-decks.ts'
import { existsSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, relative } from 'node:path'
import { UserError } from '#base/errors'
import { projectRoot } from '#base/paths'
import { assertStillHidden } from '../migrations/assert-still-hidden.ts'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { normalizeDeck } from '../slidev/checksum-block.ts'
import { findCommittedDeck, REGENERATE_HINT } from './committed-deck.ts'
import { addDeckChecksum } from './deck-checksum.ts'
import { parseProblems } from './deck-problems.ts'
import { findLostIllustration } from './find-lost-illustration.ts'
import { generateCommittedDeck, readHiddenText } from './generate-committed-deck.ts'
import { describeEdits } from './merge/describe-edits.ts'
import { hideRemovedSlides } from './merge/hide-removed-slides.ts'
import { readMergeBase } from './merge/merge-base.ts'
import { addPartChecksums, assertUndamaged, mergeDecks } from './merge/merge-decks.ts'
import { writeMergedDeck } from './merge/write-merged-deck.ts'
import { DECK_FORMAT, writeDecks } from './write-decks.ts'

interface SavedDeck {
  /** As the article gives it. */
  text: string
  /** The file's text, if it keeps edits. */
  editedText?: string
  edits?: DeckEdits
  /** The file that has the slides, if the deck itself had to stay as it was. */
  fallback?: string
  problems: Problem[]
}

interface DeckDraft extends SavedDeck {
  /** Writes the deck and its assets. The result differs from the draft if the user has saved the file since. */
  save: () => Promise<SavedDeck>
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

/** Describes a deck that stays as it is. */
function describeKeptDeck(edited: CommittedDeck, generated: GeneratedDeck, { deck }: CompiledSources): SavedDeck {
  const { file, text, isMergeable } = edited
  const warning = `${file}: edited by hand, so Podium uses it as it is and ignores changes to the article. ${REGENERATE_HINT}`
  return {
    text: generated.text,
    editedText: text,
    edits: describeEdits(text, generated.text, deck, file),
    problems: parseProblems('warning', 'deck-edited', isMergeable ? [] : [warning]),
  }
}

function draftMergedDeck(
  { path, file, text: saved }: CommittedDeck,
  generated: GeneratedDeck,
  { deck }: CompiledSources,
  files: DeckFiles,
  { check, isCommitted, allowLeaks }: ArticleOptions,
): DeckDraft {
  const merged = mergeDecks(saved, generated, file)
  if (check && isCommitted && merged.text !== saved && (merged.leaks.length === 0 || allowLeaks))
    throw new UserError(`${file} is out of date. To merge the article's changes, run "npm start" or "npm run export"`)

  function describe({ text, notices, warnings, leaks }: MergedDeck): SavedDeck {
    const problems = [
      ...parseProblems('notice', 'deck-edited', notices),
      ...parseProblems('warning', 'deck-edited', warnings),
      ...parseProblems('warning', 'hidden-words', leaks),
    ]
    return { text: generated.text, editedText: text, edits: describeEdits(text, generated.text, deck, file), problems }
  }

  const draft = describe(merged)

  async function save(): Promise<SavedDeck> {
    await writeDecks([files])
    const written = await writeMergedDeck(path, text => (text === saved ? merged : mergeDecks(text, generated, file)))
    return written === merged ? draft : describe(written)
  }

  return { ...draft, save }
}

async function draftInPlace(compiled: CompiledSources, files: DeckFiles, options: ArticleOptions): Promise<DeckDraft> {
  const { check, isCommitted, edits = 'merge' } = options
  const isCommittedOutput = findCommittedDeck(compiled.sources)?.path === files.path
  const generated = isCommittedOutput ? await generateCommittedDeck(compiled) : undefined
  const { version } = compiled
  const text = generated ? addPartChecksums(generated) : (version ?? compiled.deck).text

  // Read again, because it may have been saved in the meantime.
  const committed = findCommittedDeck(compiled.sources)
  const edited = committed?.isEdited && edits !== 'replace' ? committed : undefined
  if (generated && edited) assertUndamaged(edited.file, edited.damage)
  if (generated && edited?.isMergeable && edits === 'merge')
    return draftMergedDeck(edited, generated, compiled, files, options)
  if (check && isCommitted) assertFresh(files.path, text)

  if (generated && (edited || edits === 'keep')) {
    const kept = edited ? describeKeptDeck(edited, generated, compiled) : { text, problems: [] }
    return { ...kept, save: async () => kept }
  }

  const problems = parseProblems('warning', 'hidden-words', version?.leaks ?? [])
  const draft = { text, editedText: version?.text, edits: version?.edits, problems }

  async function save(): Promise<SavedDeck> {
    // An edit since the draft must be merged, not replaced.
    if (generated && findCommittedDeck(compiled.sources)?.text !== committed?.text)
      return (await draftDeck(compiled, files, options)).save()

    await writeDecks([{ ...files, text }])
    return draft
  }

  return { ...draft, save }
}

/** Returns an edited deck in which the slides that have words of a new comment are as the article gives them. */
export async function mergeWithoutLeaks(compiled: CompiledSources, { text, file }: CommittedDeck): Promise<string> {
  const generated = await generateCommittedDeck(compiled)
  // Only a comment spares an edit that has its words.
  const hidden = generated.hidden.map(line => ({ ...line, comment: undefined }))
  return mergeDecks(text, { ...generated, hidden }, file).text
}

/** Returns the article's slides, without those that would show what was removed by hand. Undefined if none is left. */
export async function applyRemovals(compiled: CompiledSources, committed: CommittedDeck): Promise<string | undefined> {
  if (!committed.isEdited) return compiled.deck.text

  const { text } = await generateCommittedDeck(compiled)
  return hideRemovedSlides(compiled.deck.text, text, committed.text, committed.file)
}

function getFallbackPath({ path }: DeckFiles): string {
  return path.replace(/(?:\.md)?$/, '.fallback.md')
}

/** Writes slides beside a committed deck, and returns their path. */
export async function writeFallback(files: DeckFiles, text: string): Promise<string> {
  const fallback = getFallbackPath(files)
  assertCanOverwrite(fallback, DECK_FORMAT)
  await writeDecks([files])
  await writeAtomically(fallback, path => writeFile(path, text))
  return fallback
}

/** Writes the slides beside a committed deck, so that presentations and exports still follow the article. */
function draftFallback(draft: DeckDraft, files: DeckFiles, file: string): DeckDraft {
  const warning =
    `${file}: unchanged, because it would lose an illustration. ` +
    `Until you fix that, the updated slides are in ${basename(getFallbackPath(files))}`

  async function save(): Promise<SavedDeck> {
    const fallback = await writeFallback(files, draft.editedText ?? draft.text)
    return { ...draft, fallback, problems: [...draft.problems, ...parseProblems('warning', 'illustration', [warning])] }
  }

  return { ...draft, save }
}

/** Writes nothing, so that the rest of the compilation can still fail. */
export async function draftDeck(
  compiled: CompiledSources,
  files: DeckFiles,
  options: ArticleOptions,
): Promise<DeckDraft> {
  const committed = findCommittedDeck(compiled.sources)
  if (committed)
    assertStillHidden(compiled.sources, compiled.deck, readHiddenText(compiled), readMergeBase(committed.text))

  const draft = await draftInPlace(compiled, files, options)
  if (committed?.path !== files.path || options.edits === 'keep') return draft

  const failure = findLostIllustration(compiled, committed.text, draft.editedText ?? draft.text)
  if (!failure) return draft

  if (options.edits === 'replace')
    throw new UserError(`${failure.message.replace(/\.$/, '')} (${committed.file} is unchanged)`)
  return draftFallback(draft, files, committed.file)
}
