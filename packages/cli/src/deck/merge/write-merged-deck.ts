import type { MergedDeck } from './merge-decks.ts'
import { statSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { relative } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { UserError } from '#base/errors'
import { readUtf8File } from '#base/text'
import { writeAtomically } from '../../safe-write/atomic-write.ts'
import { backUpFile } from '../../safe-write/backup.ts'
import { assertCanOverwrite } from '../../safe-write/overwrite.ts'
import { SETTLE_MS } from '../partial-save-guard.ts'
import { readMergeBase } from './merge-base.ts'
import { hasLostEdits } from './merge-decks.ts'

const MAX_ATTEMPTS = 10

class ConcurrentSaveError extends Error {}

/** Each merge replaces this copy, because a numbered one for every save would fill the folder. */
async function writeMergeBackup(path: string, saved: string): Promise<void> {
  const backup = path.replace(/(?:\.md)?$/, '.backup-merge.md')
  assertCanOverwrite(backup, { name: 'a backup', isGenerated: content => Boolean(readMergeBase(content.toString())) })
  await writeAtomically(backup, draft => writeFile(draft, saved))
}

/** @throws ConcurrentSaveError if the file no longer has the text that was merged */
async function replaceDeck(path: string, saved: string, merged: MergedDeck): Promise<void> {
  // An editor may still be writing a file that has just changed.
  const age = Date.now() - statSync(path).mtimeMs
  if (age < SETTLE_MS) await setTimeout(SETTLE_MS - Math.max(age, 0))

  await writeMergeBackup(path, saved)
  await writeAtomically(path, async draft => {
    await writeFile(draft, merged.text)
    if (readUtf8File(path) !== saved) throw new ConcurrentSaveError()
    if (hasLostEdits(merged)) backUpFile(path, 'loses edits to hiding')
  })
}

/** Replaces a deck with its merged version. If it is saved in the meantime, merges it again. */
export async function writeMergedDeck(path: string, merge: (saved: string) => MergedDeck): Promise<MergedDeck> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const saved = readUtf8File(path)
    if (!readMergeBase(saved)) {
      await setTimeout(SETTLE_MS)
      continue
    }

    try {
      const merged = merge(saved)
      if (merged.text !== saved) await replaceDeck(path, saved, merged)
      return merged
    } catch (error) {
      if (!(error instanceof ConcurrentSaveError)) throw error
    }
  }
  throw new UserError(
    `${relative('.', path)}: it keeps changing, so the article's changes aren't merged. Save it, then try again`,
  )
}
