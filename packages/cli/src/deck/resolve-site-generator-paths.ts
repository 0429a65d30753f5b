import { existsSync, realpathSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { basename, dirname, extname, join, parse, relative, resolve, sep } from 'node:path'
import { isWithin } from '#base/paths'
import { findOnDisk, listMovedPaths } from './absolute-path.ts'
import { createSpellingLookup } from './letter-case.ts'

/** Folders from which Hugo, Zola, Jekyll, Astro, Docusaurus, Hexo, Gatsby and VitePress serve images. */
const STATIC_FOLDERS = [
  '',
  'static',
  'public',
  'assets',
  'source',
  'statics',
  'src',
  'content',
  'docs',
  join('src', 'assets'),
  join('docs', 'public'),
]
/** Folders in which sites store included files. */
const SNIPPET_FOLDERS = ['snippets', 'examples', 'includes', '_includes', 'code', 'samples', 'partials']
/** Files that mark the root of a site or project. */
const ROOT_MARKERS = [
  'package.json',
  'config.toml',
  'config.yaml',
  'config.yml',
  'hugo.toml',
  'hugo.yaml',
  '_config.yml',
  'book.toml',
  'mkdocs.yml',
  'mkdocs.yaml',
  '_quarto.yml',
  'conf.py',
  '.vitepress',
  '.obsidian',
  'docusaurus.config.js',
  'docusaurus.config.ts',
  'astro.config.mjs',
]
/** Maximum number of folders between an article and its site's root. */
const MAX_DEPTH = 8

export interface ProjectFile {
  path: string
  /** From the article's folder, with slashes. */
  relativePath: string
}

/** Resolves the files of an article's site. */
export interface SiteFiles {
  /** Resolves a URL in the article to an absolute path. Returns undefined if file not found. */
  find: (url: string) => string | undefined
  /**
   * Like `find`, for included text. The article may be untrusted, so the file must be under its folder, or under the
   * site or project root above it.
   */
  findInProject: (url: string) => string | undefined
  /** Like `findInProject`, for an absolute path of this computer, or of one with another copy of the project. */
  findByAbsolutePath: (path: string) => ProjectFile | undefined
  /** Whether one of the folders in which `findInProject` looks has a file or a folder of this name, even a hidden one. */
  hasProjectFile: (name: string) => boolean
  /** Returns a real path from the article's folder, with slashes. */
  toRelativePath: (path: string) => string
  /** Returns a URL's file as it is spelled on disk, if the URL has the wrong letter case. */
  correctLetterCase: (url: string) => string | undefined
  /** Absolute paths of all requested files. A missing one is assumed to be next to the article. */
  requestedPaths: Set<string>
}

/**
 * Resolves files as site generators do: next to the article, in a folder of its name, then from each possible site root
 * above it. It never leaves the project: the folder with `.git`, or else the last one below the home folder.
 * @param article path of the article
 */
export function createSiteResolver(article: string): SiteFiles {
  const folder = realpathSync(dirname(resolve(article)))
  const roots = listCandidateRoots(folder)
  const requestedPaths = new Set<string>()
  const listCandidates = (url: string, roots: string[], folders: string[]): { parents: string[]; name: string } => {
    const normalized = url.replace(/^(?:@site|@|~)\//, '/')
    const siblings = normalized.startsWith('/') ? [] : [folder, join(folder, basename(article, extname(article)))]
    const served = roots.flatMap(root => folders.map(name => join(root, name)))
    return { parents: [...siblings, ...served], name: normalized.replace(/^\/+/, '') }
  }
  const findSpelling = createSpellingLookup()
  const search = (url: string, roots: string[], folders: string[]): string | undefined => {
    const { parents, name } = listCandidates(url, roots, folders)
    const paths = parents.map(parent => resolve(parent, name))
    // Article text is NFC, but macOS stores file names as NFD.
    for (const path of paths.flatMap(path => [...new Set([path, path.normalize('NFD')])])) {
      if (!existsSync(path)) continue
      const real = realpathSync(path)
      if (isVisibleUnder(roots.at(-1)!, real) && statSync(real).isFile()) return real
    }
    return undefined
  }
  const find = (url: string, roots: string[], folders: string[]): string | undefined => {
    const path = search(url, roots, folders)
    requestedPaths.add(path ?? resolve(folder, url.replace(/^\/+/, '')))
    return path
  }
  const own = roots.slice(
    0,
    1 +
      Math.max(
        0,
        roots.findIndex(root => ROOT_MARKERS.some(name => existsSync(join(root, name)))),
      ),
  )
  const isProject = existsSync(join(roots.at(-1)!, '.git'))
  // In the home folder, subfolders are off limits: they would expose all of the user's files.
  const isHome = folder === (existsSync(homedir()) ? realpathSync(homedir()) : '')
  const projectRoots = isProject && !isHome ? roots : own
  const findInProject = (url: string): string | undefined => {
    const path = find(url, projectRoots, [...STATIC_FOLDERS, ...SNIPPET_FOLDERS])
    return path !== undefined && isHome && dirname(path) !== folder ? undefined : path
  }
  const toRelativePath = (path: string): string => relative(folder, path).replaceAll(sep, '/')
  const findByAbsolutePath = (absolutePath: string): ProjectFile | undefined => {
    const onDisk = findOnDisk(absolutePath)
    for (const candidate of onDisk ? [onDisk] : listMovedPaths(absolutePath, projectRoots)) {
      if (!isVisibleUnder(projectRoots.at(-1)!, candidate) || !findOnDisk(candidate)) continue

      const relativePath = toRelativePath(candidate)
      const path = findInProject(relativePath)
      if (path) return { path, relativePath }
    }
    return undefined
  }
  return {
    requestedPaths,
    findInProject,
    findByAbsolutePath,
    toRelativePath,
    hasProjectFile: name => projectRoots.some(root => existsSync(join(root, name))),
    find: url => find(url, roots, STATIC_FOLDERS),
    correctLetterCase(url) {
      const { parents, name } = listCandidates(url, roots, STATIC_FOLDERS)
      const spellings = parents.flatMap(parent => findSpelling(parent, name) ?? [])
      return spellings.includes(name.normalize()) ? undefined : spellings[0]
    },
  }
}

/** Whether a file is under a folder, with no dotfile or dot folder in between. */
function isVisibleUnder(top: string, path: string): boolean {
  return (
    isWithin(top, path) &&
    !relative(top, path)
      .split(sep)
      .some(name => name.startsWith('.'))
  )
}

/** The article's folder and the ancestors that can belong to its site. */
function listCandidateRoots(folder: string): string[] {
  const boundaries = new Set(
    [homedir(), tmpdir(), parse(folder).root].map(path => (existsSync(path) ? realpathSync(path) : path)),
  )
  const found = [folder]
  while (!boundaries.has(folder) && found.length < MAX_DEPTH && !existsSync(join(found.at(-1)!, '.git'))) {
    const parent = dirname(found.at(-1)!)
    // An installed package is a project of its own. From further up, pnpm's .pnpm would make all of its files hidden.
    if (boundaries.has(parent) || dirname(parent) === parent || basename(parent) === 'node_modules') break
    found.push(parent)
  }
  return found
}
