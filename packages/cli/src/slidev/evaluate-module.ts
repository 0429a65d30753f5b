import type { RunnableDevEnvironment } from 'vite'
import { existsSync, statSync } from 'node:fs'
import { normalize } from 'node:path'
import { pathToFileURL } from 'node:url'
import { hashContent, hashFiles, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { listCatalogFiles } from '#client/catalogs'
import content from '#extension/content'
import { findBundledEntry, isPackage } from '../../../../bin/load.js'
import { getInstallationHash } from '../installation-hash.ts'

/** A scene may read these while it loads. */
const SCENE_INPUTS = (content.sceneInputs ?? []).map(resolveProjectPath)
/** Inputs of every scene that aren't imports: the package versions, and the captions, which are read as files. */
const IMPLICIT_DEPENDENCIES = [resolveProjectPath('package.json'), ...listCatalogFiles(), ...SCENE_INPUTS].filter(
  existsSync,
)

const MAX_ATTEMPTS = 3

export interface Evaluated<T> {
  value: T
  /** Native paths of the files that the value was computed from. */
  dependencies: string[]
}

let queueTail: Promise<unknown> = Promise.resolve()

/** Runs jobs one at a time, because each may replace the shared environment. */
function enqueue<T>(work: () => Promise<T>): Promise<T> {
  const result = queueTail.then(work)
  queueTail = result.catch(() => {})
  return result
}

const ENTRY_PREFIX = '\0podium:played/'

/** The loaded modules, their files, and a hash of those files at load time. */
interface ModuleGraphCache {
  environment: RunnableDevEnvironment
  files: string[]
  state: string
}

let graph: ModuleGraphCache | undefined

/** In a package, Node imports Podium's modules from the bundle, and Vite compiles only the user's. */
function externalizeBundledModules(environment: RunnableDevEnvironment): void {
  const fetchModule = environment.fetchModule.bind(environment)
  environment.fetchModule = async (url, ...rest) => {
    const file = findBundledEntry(resolveProjectPath(url.replace(/\?.*/, '')))
    return file ? { externalize: pathToFileURL(file).href, type: 'module' } : fetchModule(url, ...rest)
  }
}

/** Scenes share most modules, so the environment is reused until one of its files changes. */
async function getCurrentGraph(): Promise<ModuleGraphCache> {
  if (graph && graph.state === hashFiles(graph.files)) return graph
  await graph?.environment.close()
  // Imported on demand, because most results come from the cache.
  const { createRunnableDevEnvironment, resolveConfig } = await import('vite')
  const { createNodeImportMeta, ModuleRunner } = await import('vite/module-runner')
  const config = await resolveConfig(
    {
      root: projectRoot,
      configFile: false,
      envDir: false,
      logLevel: 'error',
      resolve: {
        alias: Object.entries(content.aliases ?? {}).map(([find, path]) => ({
          find,
          replacement: resolveProjectPath(path),
        })),
      },
      environments: { played: { consumer: 'server', resolve: { external: true } } },
      plugins: [
        {
          name: 'podium:evaluate-module',
          resolveId: id => (id.startsWith(ENTRY_PREFIX) ? id : undefined),
          load: id => (id.startsWith(ENTRY_PREFIX) ? decodeURIComponent(id.slice(ENTRY_PREFIX.length)) : undefined),
        },
      ],
    },
    'serve',
  )
  const environment = createRunnableDevEnvironment('played', config, {
    // The default transport gives up after a minute, which a busy machine can spend on other modules of the build.
    runner: ({ hot }) =>
      new ModuleRunner({ transport: { invoke: hot.handleInvoke }, hmr: false, createImportMeta: createNodeImportMeta }),
    hot: false,
  })
  externalizeBundledModules(environment)
  await environment.init()
  return (graph = { environment, files: [], state: hashFiles([]) })
}

/** Runs a module and returns its default export and source files. */
async function runModule(code: string): Promise<{ value: unknown; files: string[] }> {
  const graph = await getCurrentGraph()
  const { runner } = graph.environment
  const id = ENTRY_PREFIX + encodeURIComponent(code)
  // If the import throws, the next call starts with a fresh environment.
  graph.state = ''
  const { default: value } = await runner.import<{ default: unknown }>(id)
  const modules = runner.evaluatedModules.idToModuleMap
  const imported = new Set([id])
  for (const importer of imported) modules.get(importer)?.imports.forEach(dependency => imported.add(dependency))
  // Changes to dependencies are tracked through package.json.
  const getFiles = (ids: Iterable<string>) =>
    [...ids]
      .map(id => modules.get(id)!)
      .filter(({ file, meta }) => existsSync(file) && !(meta && 'externalize' in meta))
      .map(({ file }) => file)
  graph.files = [...getFiles(modules.keys()), ...SCENE_INPUTS]
  graph.state = hashFiles(graph.files)
  return { value, files: getFiles(imported) }
}

/** A date in the future comes from another clock, such as an archive's. */
function isSavedSince(file: string, time: number): boolean {
  const modified = Math.floor(statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0)
  return modified > time && modified <= Date.now()
}

/**
 * Evaluates a module and returns its default export, which must be JSON-serializable. The result is cached on disk
 * until one of its source files changes.
 * @param code the module's source, with absolute import paths
 * @param argument JSON passed to the default export if that is a function. Changing it invalidates the cache.
 */
export async function evaluateModule<T>(code: string, argument?: unknown): Promise<Evaluated<T>> {
  const name = `played/${hashContent(code)}.json`
  const getInputHash = ({ dependencies }: Evaluated<T>) =>
    hashFiles(dependencies) + hashContent(JSON.stringify(argument) ?? '') + (isPackage ? getInstallationHash() : '')
  const cached = readCache(name, getInputHash)
  if (cached) {
    touchCache(name)
    return cached
  }

  for (let attempt = 1; ; attempt++) {
    const start = Date.now()
    const { value, files } = await enqueue(() => runModule(code))
    const text = JSON.stringify(typeof value === 'function' ? value(argument) : value)
    const dependencies = [...files, ...IMPLICIT_DEPENDENCIES].map(file => normalize(file))
    const result = { value: JSON.parse(text) as T, dependencies }
    const inputHash = getInputHash(result)

    if (!dependencies.some(file => isSavedSince(file, start))) {
      writeCache(name, inputHash, result)
      pruneCache('played')
      return result
    }

    // The hashes describe the saved file, but the loaded module may be its old version.
    graph!.state = ''
    if (attempt === MAX_ATTEMPTS) return result
  }
}
