import type { ArticleMeta, DownloadLink, DownloadLookup } from '#compiler'
import type { Problem } from '../log/format-problems.ts'
import type { PublishedDownload } from './types.ts'
import { basename, dirname, extname, join, normalize, relative, resolve, sep } from 'node:path'
import { hashContent } from '#base/cache'
import {
  describePublicSecrets,
  findSecretLines,
  findSecrets,
  isSecretFile,
  SECRET_WARNING,
  toLinkedPath,
} from '#compiler'
import { isWithdrawn } from '../course/lesson-name.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { toSlug } from './image-lookup.ts'
import { findIncludedFile } from './include-lookup.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** An article or an outline, which may list downloads. */
interface DownloadOwner {
  article: string
  path: string
  meta: ArticleMeta
}

interface ListedFile {
  owner: DownloadOwner
  /** As the front matter has it. */
  address: string
}

export interface DownloadFiles {
  find: DownloadLookup
  /** The files to write next to the deck. */
  files: Map<string, Uint8Array>
  /** By the URL in the article. */
  published: Map<string, PublishedDownload>
  dependencies: Set<string>
  listProblems: () => Problem[]
}

/** Any other file is stored as `.bin`, so that no host serves it as a page or runs it. Its link restores its name. */
const RE_INERT_EXTENSION = /^\.(?:ya?ml|json|toml|txt|csv|tsv|ipynb|pdf|zip|png|jpe?g|gif|webp|mp[34])$/
/** Python, Helm, Jekyll and Sphinx require these names, so their underscore holds nothing back. */
const RE_REQUIRED_NAME = /^(?:__[a-z]+__\.py|_helpers\.tpl|_config\.yml|_static)$/

function hasSecretName(address: string): boolean {
  return isSecretFile(address) || basename(address).startsWith('.')
}

function findSecret(path: string, text: string): { line: number; message: string } | undefined {
  const [offset] = findSecrets(text)
  if (offset !== undefined) return { line: text.slice(0, offset).split('\n').length, message: `this ${SECRET_WARNING}` }

  const [line] = findSecretLines(path, text) ?? []
  return line === undefined ? undefined : { line: line + 1, message: describePublicSecrets('this download') }
}

function hasHeldBackName(path: string): boolean {
  return normalize(path)
    .split(sep)
    .some(name => isWithdrawn(name) && !RE_REQUIRED_NAME.test(name))
}

/** Includes are also searched in other folders, where a file of the same name may be the lab's solution. */
function isListedPath({ owner, address }: ListedFile, found: string): boolean {
  if (address.startsWith('/')) return true

  const folder = resolveRealPath(dirname(owner.path))
  return [address, address.normalize('NFD')].some(name => resolveRealPath(resolve(folder, name)) === found)
}

function isSamePath({ owner, address }: ListedFile, linked: string): boolean {
  return resolve(dirname(owner.path), address) === resolve(dirname(owner.path), linked)
}

function explainMissing({ owner, address }: ListedFile): string {
  if (isFolder(resolve(dirname(owner.path), address))) return 'it is a folder. List its files'
  if (hasSecretName(address)) return 'it is named like a key file or a dotfile. If it is public, rename it'
  return "it isn't in a visible folder of the article's project. Add the file, or fix the path"
}

/**
 * Resolves links to the files that `downloads:` lists. Like images, they are copied next to the deck with a content
 * hash in their name.
 * @param owners the article, and then its outline
 * @param output the deck's path
 * @param heldBack real paths of the lessons that the course doesn't publish
 */
export async function createDownloadLookup(
  owners: DownloadOwner[],
  output: string,
  heldBack: string[] = [],
): Promise<DownloadFiles> {
  const listed = owners.flatMap(owner => owner.meta.downloads?.files.map(address => ({ owner, address })) ?? [])
  const results = new Map<ListedFile, PublishedDownload | undefined>()
  const published = new Map<string, PublishedDownload>()
  const files = new Map<string, Uint8Array>()
  const dependencies = new Set<string>()
  const problems: Problem[] = []
  if (listed.length === 0) return { find: () => undefined, files, published, dependencies, listProblems }

  // It loads Zod, which other decks don't need.
  const { readDownload } = await import('./read-download.ts')

  function createProblem({ owner, address }: ListedFile, severity: Problem['severity'], reason: string): Problem {
    const message = `${address} is not published: ${reason}`
    return { severity, code: 'download', file: owner.article, line: owner.meta.downloads?.line, message }
  }

  function refuse(file: ListedFile, reason: string): undefined {
    problems.push(createProblem(file, 'warning', reason))
  }

  function publish(file: ListedFile): PublishedDownload | undefined {
    const { owner, address } = file
    const site = createSiteResolver(owner.path)
    const path = findIncludedFile(owner.path, address, site)
    site.requestedPaths.forEach(requested => dependencies.add(requested))
    if (!path || hasSecretName(address) || !isListedPath(file, path)) return refuse(file, explainMissing(file))

    const fromArticle = relative(resolveRealPath(dirname(owner.path)), path)
    if ([address, fromArticle].some(hasHeldBackName)) return refuse(file, 'its name or folder holds it back. Rename it')
    if (heldBack.includes(path)) return refuse(file, "it is a held-back lesson. If it isn't, move it to a subfolder")

    const content = readDownload(path, address)
    if ('problem' in content) return refuse(file, content.problem)

    const source = join(dirname(owner.article), fromArticle)
    const secret = findSecret(fromArticle, content.text)
    if (secret) problems.push({ severity: 'warning', code: 'possible-secret', file: source, ...secret })

    const link = createLink(address, content.bytes)
    files.set(join(dirname(output), link.href), content.bytes)
    return { ...link, source }
  }

  const find: DownloadLookup = (url, isPublic) => {
    const linked = toLinkedPath(url)
    const file = linked === '' ? undefined : listed.find(candidate => isSamePath(candidate, linked))
    if (!file) return undefined
    if (!isPublic) return {}

    const link = results.getOrInsertComputed(file, publish)
    if (link) published.set(url, link)
    return { link }
  }

  function listProblems(): Problem[] {
    const unlinked = listed.filter(({ address }) => ![...results.keys()].some(file => isSamePath(file, address)))
    return [...problems, ...unlinked.map(file => createProblem(file, 'notice', 'no public text links to it as a file'))]
  }

  return { find, files, published, dependencies, listProblems }
}

function createLink(address: string, bytes: Uint8Array): DownloadLink {
  const name = basename(address)
  const original = extname(name).toLowerCase()
  const extension = RE_INERT_EXTENSION.test(original) ? original : '.bin'
  const slug = toSlug(extension === original ? name : name + extension, extension)
  return { name, href: `downloads/${slug}-${hashContent(bytes).slice(0, 8)}${extension}` }
}
