import type { RunnableDevEnvironment } from 'vite'
import type { ImportedModules } from './source-files.ts'
import { existsSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { hashFiles } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import content from '#extension/content'
import { findBundledEntry } from '../../../../bin/load.js'
import { isSavedSince, SCENE_INPUTS } from './source-files.ts'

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

/** Changes to dependencies are tracked through package.json, so their files are left out. */
function listSourceFiles({ runner }: RunnableDevEnvironment, ids: Iterable<string>): string[] {
  const modules = runner.evaluatedModules.idToModuleMap
  const imported = new Set(ids)
  for (const importer of imported) modules.get(importer)?.imports.forEach(dependency => imported.add(dependency))

  return [...imported]
    .map(id => modules.get(id)!)
    .filter(({ file, meta }) => existsSync(file) && !(meta && 'externalize' in meta))
    .map(({ file }) => file)
}

function recordLoadedFiles(graph: ModuleGraphCache, start: number): void {
  const ids = graph.environment.runner.evaluatedModules.idToModuleMap.keys()
  graph.files = [...listSourceFiles(graph.environment, ids), ...SCENE_INPUTS]
  graph.state = hashFiles(graph.files)
  // The hash describes the saved file, but the loaded module may be its old version, even one of another scene.
  if (graph.files.some(file => isSavedSince(file, start))) graph.state = ''
}

/** Imports the current version of any modules. It may replace the shared environment, so calls must not overlap. */
export async function importWithVite(entries: string[]): Promise<ImportedModules> {
  const start = Date.now()
  const graph = await getCurrentGraph()
  // If a module throws, the next call starts with a fresh environment.
  graph.state = ''

  const imports = entries.map(entry => `await import(${JSON.stringify(entry)})`)
  const id = ENTRY_PREFIX + encodeURIComponent(`export default [${imports.join()}]`)
  const { default: modules } = await graph.environment.runner.import<{ default: unknown[] }>(id)

  return {
    modules,
    listFiles() {
      recordLoadedFiles(graph, start)
      return listSourceFiles(graph.environment, [id])
    },
  }
}
