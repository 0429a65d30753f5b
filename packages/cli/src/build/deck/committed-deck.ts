import type { ArticleSource } from './project-config.ts'
import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { UserError } from '#base/errors'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { addDeckChecksum, isEditedDeck } from './deck-checksum.ts'

/** A deck of the built-in project, such as slides.md. */
export interface CommittedDeck {
  path: string
  isEdited: boolean
}

/** Returns undefined unless the article belongs to the built-in project. */
export function findCommittedDeck({ path: article, config }: ArticleSource): CommittedDeck | undefined {
  if (!config || resolveProjectPath(config.article) !== article) return undefined
  const path = resolveProjectPath(config.output)
  return { path, isEdited: existsSync(path) && isEditedDeck(readFileSync(path, 'utf8')) }
}

/** Reports whether an output has the edits that were made in the committed deck. */
export function describeEdits({ path }: CommittedDeck, output: string): string {
  const effect =
    output === path
      ? 'Podium uses it as it is and ignores changes to the article'
      : 'this version of the talk is compiled from the article, without your edits'
  return `${relative(projectRoot, path)}: edited by hand, so ${effect}. To regenerate it and keep a backup, run "npm run deck"`
}

/** @throws UserError unless the file has this text */
export function assertFresh(output: string, text: string): void {
  if (!existsSync(output) || readFileSync(output, 'utf8').replaceAll('\r\n', '\n') !== addDeckChecksum(text))
    throw new UserError(`${relative(projectRoot, output)} is out of date. Run "npm run deck" and commit the result`)
}
