import type { Damage } from './merge/find-damage.ts'
import type { ArticleSource, Project } from './project-config.ts'
import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import process from 'node:process'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { isEditedDeck } from './deck-checksum.ts'
import { findChecksumDamage } from './merge/find-damage.ts'
import { readMergeBase } from './merge/merge-base.ts'
import { selectDecks } from './project-config.ts'

/** A deck of the built-in project, such as slides.md. */
export interface CommittedDeck {
  path: string
  /** Its name in messages. */
  file: string
  /** Empty if the file is missing. */
  text: string
  isEdited: boolean
  /** False without the checksums of its parts, as in a deck from before 0.11.0. */
  isMergeable: boolean
  /** Set if it has lost its checksums, or some of them. */
  damage?: Damage
}

export const REGENERATE_HINT = 'To regenerate it and keep a backup, run "npm run deck"'

/** Returns undefined unless the article belongs to the built-in project. */
export function findCommittedDeck({ path: article, config }: ArticleSource): CommittedDeck | undefined {
  if (!config || resolveProjectPath(config.article) !== article) return undefined

  const path = resolveProjectPath(config.output)
  const text = existsSync(path) ? readUtf8File(path) : ''
  return {
    path,
    file: relative(projectRoot, path),
    text,
    isEdited: isEditedDeck(text),
    isMergeable: readMergeBase(text) !== undefined,
    damage: findChecksumDamage(text),
  }
}

/**
 * In a checkout, the built-in decks are updated in place, unless an option changes their content. The versions of an
 * edited deck go beside it too, because its slides may refer to any file there.
 */
export function getOutputFolder(
  project: Project,
  { minutes, dark }: { minutes?: number; dark?: boolean },
  fallback: string,
): string {
  const isCheckout = process.cwd() === projectRoot && !process.env.PODIUM_CACHE
  if (!project.isBuiltIn || !isCheckout) return fallback

  const isInPlace = minutes === undefined && !dark
  return isInPlace || selectDecks(project).some(source => findCommittedDeck(source)?.isEdited) ? projectRoot : fallback
}
