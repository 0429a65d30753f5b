/** Names and writes the result of an import. Nothing is ever overwritten. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, extname, join, parse, resolve } from 'node:path'
import { UserError } from '#base/errors'
import { decodePath } from '#compiler/utils'
import { isFolder, statEntry } from '../safe-write/real-path.ts'

export interface ImportOutput {
  /** The Markdown file, unless the result is split. */
  file: string
  imageFolder: string
}

const MAX_SLUG_LENGTH = 60

/** A name that needs no escaping in a URL, in Markdown or on any file system. */
function toPlainName(name: string): string {
  const words = name.normalize().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['article']
  return [...words.join('-')].slice(0, MAX_SLUG_LENGTH).join('')
}

function getUrlName({ hostname, pathname }: URL): string {
  const names = pathname.split('/').map(segment => decodePath(segment).replace(/\.(?:html?|php|aspx?)$/i, ''))
  return toPlainName(names.findLast(name => name !== '' && name !== 'index') ?? hostname)
}

function chooseFile(source: string | URL, output: string | undefined): string {
  const name = `${source instanceof URL ? getUrlName(source) : parse(source).name}.md`
  if (output === undefined) return source instanceof URL ? name : join(dirname(source), name)
  if (/[\\/]$/.test(output) || extname(output) === '' || isFolder(output)) return join(output, name)
  if (/\.md$/i.test(output)) return output

  throw new UserError(`${output}: the result is Markdown. End the name with .md, or with / for a folder`)
}

export function getPartPath({ file }: ImportOutput, number: number): string {
  return join(dirname(file), `${parse(file).name}-part-${number}.md`)
}

function assertUnused(paths: string[]): void {
  const taken = paths.find(statEntry)
  if (taken) throw new UserError(`${taken} already exists. Move it, or choose another name with --output NAME.md`)
}

/** @throws UserError if a name is taken, so that nobody waits for a result that can't be written */
export function planOutput(source: string | URL, path: string | undefined): ImportOutput {
  const file = chooseFile(source, path)
  const output = { file, imageFolder: join(dirname(file), `${toPlainName(parse(file).name)}-images`) }

  assertUnused([file, output.imageFolder, getPartPath(output, 1)])
  return output
}

/** Lists the folders above a file that don't exist yet, outermost first. */
export function listMissingFolders(path: string): string[] {
  const parent = dirname(resolve(path))
  return existsSync(parent) || parent === path ? [] : [...listMissingFolders(parent), parent]
}

/**
 * Writes all of the result or none of it. It is synchronous, so that Ctrl-C can't stop it halfway.
 * `articles`: the Markdown by path.
 * `draftFolder` has the images, on the same disk.
 */
export function writeOutput(output: ImportOutput, articles: Map<string, string>, draftFolder: string): void {
  const images = readdirSync(draftFolder)
  assertUnused([...articles.keys(), output.imageFolder])

  using undo = new DisposableStack()
  for (const folder of listMissingFolders(output.file)) {
    mkdirSync(folder)
    undo.defer(() => rmdirSync(folder))
  }

  if (images.length > 0) {
    mkdirSync(output.imageFolder)
    undo.defer(() => rmSync(output.imageFolder, { recursive: true }))
    for (const image of images) renameSync(join(draftFolder, image), join(output.imageFolder, image))
  }

  for (const [path, markdown] of articles) {
    // The name is claimed first, so that a full disk leaves no half-written file.
    writeFileSync(path, '', { flag: 'wx' })
    undo.defer(() => rmSync(path))
    writeFileSync(path, markdown)
  }
  undo.move()
}
