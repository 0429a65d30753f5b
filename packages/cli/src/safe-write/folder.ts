import * as fs from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { renameWithRetry } from '#base/cache'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { isWithin } from '#base/paths'
import { backUpFile, computeChecksum } from './backup.ts'
import {
  formatManifest,
  isPlainFileIn,
  listEditedFiles,
  listParents,
  MANIFEST_FILE,
  readChecksums,
  readManifest,
} from './generated-files-manifest.ts'
import { resolveRealPath, statEntry } from './real-path.ts'
import { withTemporaryFolder } from './temporary-folder.ts'

/** A folder of generated files, which may also hold files of the user's. */
export interface OutputFolder {
  path: string
  /** Source files. A folder that contains one is refused. */
  inputs?: readonly string[]
  /** Files that are known to be written, so that a conflict is reported before any slow work. */
  expectedFiles?: readonly string[]
  /** Records checksums, and backs up a file that was edited before it is replaced or removed. */
  keepsEdits?: boolean
  /** For a partial output: whether an earlier file stays, although it wasn't written again. */
  isRetained?: (name: string) => boolean
}

function listOwnedFiles(root: string): Set<string> {
  const manifest = readManifest(root)
  const listed = manifest ? [...manifest, MANIFEST_FILE] : []
  return new Set(listed.filter(name => isPlainFileIn(root, name)))
}

function assertNoConflicts({ path }: OutputFolder, root: string, names: readonly string[], owned: Set<string>): void {
  for (const name of [...names, MANIFEST_FILE]) {
    const conflict =
      listParents(name).find(parent => statEntry(join(root, parent))?.isDirectory() === false) ??
      (!owned.has(name) && statEntry(join(root, name)) ? name : undefined)
    if (conflict !== undefined) {
      // If only this file were moved, an old site's other pages would stay published.
      const hint = owned.size === 0 ? '. If the folder is an old output without its manifest, move all of it' : ''
      throw new UserError(
        `${join(path, conflict)}: refusing to overwrite a file that Podium didn't generate. ` +
          `Move it, or choose another folder with --output${hint}`,
      )
    }
  }
}

/** Checks everything that can be known before the files are generated. */
export function assertCanWriteFolder(output: OutputFolder): void {
  const { path, inputs = [], expectedFiles = [] } = output
  const root = resolveRealPath(path)
  const stats = statEntry(root)
  if (!stats) return
  if (!stats.isDirectory()) throw new UserError(`${path}: this is a file. Pass a folder to --output`)
  // An input can itself be a symlink: both the link and its target count.
  const input = inputs.find(file => [file, dirname(file)].some(one => isWithin(root, resolveRealPath(one))))
  if (input !== undefined)
    throw new UserError(
      `${path}: refusing to write into a folder that contains ${input}. Choose another one with --output`,
    )
  assertNoConflicts(output, root, expectedFiles, listOwnedFiles(root))
}

function listFiles(folder: string): string[] {
  return fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(entry => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
}

/** Pages come after their assets, and service workers last, so a page never refers to a file that isn't there yet. */
function getInstallOrder(name: string): number {
  return /(?:^|\/)sw\.js$/.test(name) ? 2 : Number(name.endsWith('.html'))
}

function hasFiles(folder: string): boolean {
  const entries = fs.readdirSync(folder, { withFileTypes: true })
  return entries.some(entry => !entry.isDirectory()) || entries.some(({ name }) => hasFiles(join(folder, name)))
}

/** Also removes the parents that have no file left. A build can have empty folders, which the manifest doesn't list. */
function removeFile(root: string, name: string): void {
  fs.rmSync(join(root, name), { force: true })

  for (const parent of listParents(name).reverse()) {
    const folder = join(root, parent)
    if (fs.existsSync(folder) && !hasFiles(folder)) fs.rmSync(folder, { recursive: true })
  }
}

/** A larger file, such as a video, is replaced without being read. */
const MAX_COMPARED_BYTES = 64e6

/** Replacing a file costs a backup and, on ext4, a flush. Comparing it is several times cheaper. */
function isSameFile(draft: string, target: string): boolean {
  const { size, mode } = fs.lstatSync(draft)
  const stats = statEntry(target)
  if (stats?.size !== size || stats.mode !== mode || size > MAX_COMPARED_BYTES) return false

  return fs.readFileSync(draft).equals(fs.readFileSync(target))
}

/** Moves files from `draft` into `root`. If one move fails, the earlier ones are undone. */
function moveFiles(draft: string, root: string, names: readonly string[]): void {
  const moved: { name: string; backup?: string }[] = []
  try {
    for (const name of names) {
      const target = join(root, name)
      const backup = fs.existsSync(target) ? `${draft}-backup-${moved.length}` : undefined
      if (backup) fs.copyFileSync(target, backup, fs.constants.COPYFILE_FICLONE)
      // Windows refuses to create a drive's root, even with `recursive`.
      if (!fs.existsSync(dirname(target))) fs.mkdirSync(dirname(target), { recursive: true })
      renameWithRetry(join(draft, name), target)
      moved.push({ name, backup })
    }
  } catch (error) {
    for (const { name, backup } of moved.reverse()) {
      if (backup) renameWithRetry(backup, join(root, name))
      else removeFile(root, name)
    }
    throw error
  }
}

/** Updates the folder in place, so the user's files (`.git`, `CNAME`) never move. */
function installFiles(draft: string, root: string, output: OutputFolder): void {
  const files = listFiles(draft).sort((a, b) => getInstallOrder(a) - getInstallOrder(b))
  const manifest = join(draft, MANIFEST_FILE)
  const checksums = Object.fromEntries(
    output.keepsEdits ? files.map(name => [name, computeChecksum(fs.readFileSync(join(draft, name)))]) : [],
  )
  if (!fs.existsSync(root)) {
    fs.writeFileSync(manifest, formatManifest(files, checksums))
    return renameWithRetry(draft, root)
  }
  const owned = listOwnedFiles(root)
  assertNoConflicts(output, root, files, owned)
  owned.delete(MANIFEST_FILE)
  const current = new Set([...files, ...[...owned].filter(name => output.isRetained?.(name))])
  const stale = [...owned].filter(name => !current.has(name))
  for (const name of listEditedFiles(root, [...files, ...stale])) backUpFile(join(output.path, name))
  const changed = files.filter(name => !isSameFile(join(draft, name), join(root, name)))
  const previousChecksums = readChecksums(root)
  // List both versions first: if the process is killed now, the next build still knows every file.
  fs.writeFileSync(manifest, formatManifest([...owned, ...files], previousChecksums))
  moveFiles(draft, root, [MANIFEST_FILE, ...changed])
  for (const name of stale) removeFile(root, name)
  fs.writeFileSync(manifest, formatManifest(current, { ...previousChecksums, ...checksums }))
  renameWithRetry(manifest, join(root, MANIFEST_FILE))
}

/** Drafts go next to the output, unless it is a mount point or its parent is read-only. */
function chooseDraftParent(root: string): string {
  const parent = dirname(root)
  if (!fs.existsSync(root)) return parent
  try {
    fs.accessSync(parent, fs.constants.W_OK)
    return fs.statSync(parent).dev === fs.statSync(root).dev ? parent : root
  } catch (error) {
    rethrowUnlessSystemError(error)
    return root
  }
}

/**
 * Generates files in a temporary folder, then replaces the previously generated ones. Other files are left alone.
 * @param output the destination
 * @param write creates the folder that it receives, and fills it
 */
export async function writeOutputFolder(output: OutputFolder, write: (draft: string) => Promise<void>): Promise<void> {
  assertCanWriteFolder(output)
  const root = resolveRealPath(output.path)
  // The draft may be beside the folder, so a read-only one would fail only after the slow work.
  if (fs.existsSync(root)) fs.accessSync(root, fs.constants.W_OK)
  await withTemporaryFolder(chooseDraftParent(root), async folder => {
    const draft = join(folder, 'draft')
    await write(draft)
    installFiles(draft, root, output)
  })
}
