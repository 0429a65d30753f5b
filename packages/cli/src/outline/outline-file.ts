import type { OutlineTarget } from './outline-target.ts'
import { Buffer } from 'node:buffer'
import { accessSync, constants, existsSync, lstatSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { getErrorCode, UserError } from '#base/errors'
import { hasOutlineName, OUTLINE_SUFFIX } from '#compiler/outline'
import { findIncludedFile } from '../deck/include-lookup.ts'
import { quoteArgument } from '../format-shell-command.ts'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'

export interface SavedOutline {
  action: 'Created' | 'Revised' | 'No change to'
  backup?: string
}

export function isSamePath(a: string, b: string): boolean {
  return resolveRealPath(resolve(a)) === resolveRealPath(resolve(b))
}

export function assertOutlinePath(output: string): void {
  if (!hasOutlineName(output))
    throw new UserError(`invalid --output "${output}". An outline's name ends with ${OUTLINE_SUFFIX}`)
  if (!isFolder(dirname(output))) throw new UserError(`${dirname(output)}: folder not found. Create it first`)
}

/** Returns a free path beside an outline. */
export function findNextOutlinePath(outline: string): string {
  for (let number = 2; ; number++) {
    const path = `${outline.slice(0, -OUTLINE_SUFFIX.length)}-${number}${OUTLINE_SUFFIX}`
    if (!existsSync(path)) return path
  }
}

/** Returns the outline's `source:`. */
export function getSourcePath(article: string, output: string): string {
  const real = resolveRealPath(resolve(article))
  const source = relative(resolveRealPath(resolve(dirname(output))), real).replaceAll(sep, '/')
  if (findIncludedFile(output, source) !== real)
    throw new UserError(`${output} couldn't read ${article}. Keep both in one folder or Git repository, and not hidden`)
  return source
}

export function describeExistingFile(output: string): string {
  return `${output} already exists. Edit it, pass it in place of the article with --ask, or choose another name with --output`
}

export function assertCanCreate(output: string): void {
  if (lstatSync(output, { throwIfNoEntry: false })) throw new UserError(describeExistingFile(output))
  accessSync(dirname(output), constants.W_OK)
}

/** Returns false if anything is at the path, even a dangling symbolic link. */
export function createFile(path: string, content: string | Uint8Array, mode?: number): boolean {
  try {
    writeFileSync(path, content, { flag: 'wx', mode })
    return true
  } catch (error) {
    if (getErrorCode(error) !== 'EEXIST') throw error
    return false
  }
}

type OutlineFiles = Pick<OutlineTarget, 'output' | 'original'>

/** A copy has the outline's private parts, so nobody else gains access to it. Its owner can always edit it. */
function getCopyMode({ output, original }: OutlineFiles): number | undefined {
  const stats = statSync(original?.file ?? output, { throwIfNoEntry: false })
  return stats && stats.mode | constants.S_IWUSR
}

/** Returns its path. It is a dotfile, which Podium never reads, and which Jekyll, Hugo and MkDocs don't publish. */
export function saveDotfile(
  files: OutlineFiles,
  kind: 'answer' | 'backup' | 'result',
  content: string | Uint8Array,
): string {
  const { output } = files
  const name = basename(output).slice(0, -OUTLINE_SUFFIX.length)
  const mode = getCopyMode(files)
  for (let number = 1; ; number++) {
    const suffix = kind === 'answer' && number === 1 ? '' : `-${number}`
    const path = join(dirname(output), `.${name}.${kind}${suffix}.txt`)
    if (createFile(path, content, mode)) return path
  }
}

/** Keeps the encoding that a byte order mark declares. */
function encodeLike(text: string, original: Uint8Array): Buffer {
  const marked = `\uFEFF${text}`
  const candidates = [Buffer.from(marked), Buffer.from(marked, 'utf16le'), Buffer.from(marked, 'utf16le').swap16()]
  return candidates.find(bytes => bytes.subarray(0, 2).equals(original.subarray(0, 2))) ?? Buffer.from(text)
}

/** Creates the outline, or replaces it after a backup. It leaves a file that someone has saved meanwhile. */
export async function saveOutline(text: string, files: OutlineFiles): Promise<SavedOutline | { conflict: string }> {
  const { output, original } = files
  const content = original ? encodeLike(text, original.bytes) : Buffer.from(text)
  if (!original || !isSamePath(original.file, output)) {
    const isCreated = createFile(output, content, getCopyMode(files))
    return isCreated ? { action: 'Created' } : { conflict: `${output} already exists` }
  }

  if (!existsSync(output) || !readFileSync(output).equals(original.bytes))
    return { conflict: `${output} changed while the model worked, so it is left as it is` }
  if (content.equals(original.bytes)) return { action: 'No change to' }

  const backup = saveDotfile(files, 'backup', original.bytes)
  await writeAtomically(output, async path => writeFileSync(path, content, { mode: statSync(output).mode }))
  return { action: 'Revised', backup }
}

export function formatCheckCommand(output: string): string {
  return `npx podium check ${quoteArgument(output)} --strict`
}
