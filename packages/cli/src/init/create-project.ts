import type { ProjectManifest } from './format-lockfile.ts'
import type { PackageManager } from './package-manager.ts'
import type { PodiumSource } from './podium-dependency.ts'
import { existsSync, statSync } from 'node:fs'
import { access, constants, readFile, writeFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { getErrorCode, UserError } from '#base/errors'
import { isWithin, resolveProjectPath } from '#base/paths'
import { withProgress } from '../log/progress.ts'
import { readPackageJson } from '../package-json.ts'
import { createFolder } from '../safe-write/temporary-folder.ts'
import { formatLockfile } from './format-lockfile.ts'
import { LOCKED_PACKAGES_FILE } from './locked-packages.ts'
import { detectPackageManager } from './package-manager.ts'
import {
  findRemoteSource,
  findRemoteSpecifier,
  getTarballSource,
  isPortable,
  packPodium,
  readSpecifier,
} from './podium-dependency.ts'

export interface CreatedProject {
  created: string[]
  /** Files that already existed and were left as they are. */
  skipped: string[]
  /** What `npm install` must add to an existing package.json. */
  missingDependency?: string
  packageManager: PackageManager
}

/** Project path → template. npm leaves a file named .gitignore out of a package. */
const TEMPLATES = {
  'AGENTS.md': 'agents.md',
  '.gitignore': 'gitignore',
  '.github/workflows/pages.yml': 'pages.yml',
}

/** A project's first article: its path, its template, and what `build` publishes. */
export const STARTERS = {
  article: { path: 'talk.md', template: 'talk.md', published: 'talk.md' },
  talk: { path: 'lessons/01-kubernetes.md', template: 'kubernetes.md', published: 'lessons' },
}

type Starter = (typeof STARTERS)[keyof typeof STARTERS]

function createManifest(folder: string, specifier: string, { path, published }: Starter): ProjectManifest {
  const words = basename(folder)
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z\d]+/g)
  return {
    name: words?.join('-') ?? 'talk',
    type: 'module',
    private: true,
    engines: readPackageJson().engines,
    scripts: {
      dev: `podium present ${path}`,
      check: `podium check ${published}`,
      build: `podium build ${published} --output dist`,
      preview: 'podium preview dist',
      export: `podium export ${path}`,
    },
    devDependencies: { [readPackageJson().name]: specifier },
    // A git dependency is built by its `prepare` script. A key with a branch or a tag would match nothing.
    allowScripts: specifier.startsWith('git') ? { [specifier.split('#')[0]!]: true } : undefined,
  }
}

/** A clone has the list of packages once it has been packed. */
async function createLockfile(manifest: ProjectManifest, source: PodiumSource | undefined): Promise<string> {
  const packages = await readFile(resolveProjectPath(`dist/node/${LOCKED_PACKAGES_FILE}`), 'utf8')
  return formatLockfile(manifest, JSON.parse(packages), source)
}

/** Whether the project already depends on Podium in a way that works in CI. */
async function hasUsableDependency(folder: string): Promise<boolean> {
  const specifier = (await readSpecifier(folder)) ?? ''
  const path = /^file:(.+)/.exec(specifier)?.[1]
  return path ? isWithin(folder, resolve(folder, path)) : isPortable(specifier)
}

/** Adds the files of a new project to a folder. Never changes an existing file. */
export async function createProject(path: string, starter: Starter): Promise<CreatedProject> {
  const folder = resolve(path)
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new UserError(`${path} is a file. Pass a folder to create the project in`)
  // Packing is slow, so a read-only folder fails before it.
  await createFolder(folder)
  await access(folder, constants.W_OK)

  const files = new Map<string, string | Uint8Array>()
  const readTemplate = (name: string) => readFile(resolveProjectPath(`packages/cli/src/init/template/${name}`), 'utf8')
  files.set(starter.path, await readTemplate(starter.template))
  // In an existing course, a new list would withdraw the other lessons.
  if (starter === STARTERS.talk && !existsSync(join(folder, starter.published)))
    files.set(`${starter.published}/index.md`, `---\nlessons:\n  - ${basename(starter.path)}\n---\n`)
  for (const [name, template] of Object.entries(TEMPLATES)) files.set(name, await readTemplate(template))

  const { name, version } = readPackageJson()
  const tarball = `vendor/${name}-${version}.tgz`
  const needsDependency = !(await hasUsableDependency(folder))
  const remote = await findRemoteSpecifier()
  const manifest = createManifest(folder, remote ?? `file:${tarball}`, starter)
  files.set('package.json', `${JSON.stringify(manifest, undefined, 2)}\n`)
  let source = remote ? await findRemoteSource(remote) : undefined
  if (needsDependency && !remote) {
    const packed = await withProgress('Packing Podium for the project', packPodium)
    files.set(tarball, packed)
    // An existing tarball stays, and may be another build.
    if (!existsSync(join(folder, tarball))) source = getTarballSource(tarball, packed)
  }

  // Our lockfile matches only our package.json, and a second lockfile would compete with the user's.
  const packageManager = detectPackageManager(folder)
  if (!packageManager && !existsSync(join(folder, 'package.json')))
    files.set('package-lock.json', await createLockfile(manifest, source))

  const project: CreatedProject = { created: [], skipped: [], packageManager: packageManager ?? 'npm' }
  for (const [file, content] of files) {
    const target = join(folder, file)
    await createFolder(dirname(target))
    try {
      // `wx` fails for anything that exists, even a dangling symbolic link.
      await writeFile(target, content, { flag: 'wx' })
      project.created.push(file)
    } catch (error) {
      if (getErrorCode(error) !== 'EEXIST') throw error
      project.skipped.push(file)
    }
  }
  const isDependencyMissing = needsDependency && project.skipped.includes('package.json')
  return { ...project, missingDependency: isDependencyMissing ? (remote ?? `./${tarball}`) : undefined }
}
