import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { projectRoot } from '#base/paths'
import { findIllustrationFile } from './illustration-files.ts'

/** Finds the file of a tag. Like Slidev, it searches the subfolders of components/ too. */
export function findComponentFile(tag: string, root = projectRoot): string | undefined {
  const folder = join(root, 'components')
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []
  const file = files.find(path => basename(path).startsWith(`${tag}.`))
  return file ? join(folder, file) : findIllustrationFile(tag, root)
}
