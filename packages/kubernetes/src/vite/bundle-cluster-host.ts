import type { DevEnvironment, Plugin } from 'vite'
import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { build, normalizePath } from 'vite'
import { hashFiles, renameUnlessExists } from '#base/cache'
import { cacheFolder, resolveProjectPath } from '#base/paths'
import { createMessageCatalogsPlugin } from '#cli/vite'
import { listCatalogFiles } from '#client/catalogs'

/** The module that runs a cluster in the browser, and the worker that imports it. */
const HOST_ENTRY = resolveProjectPath('packages/live/src/ui/host.ts')
const WORKER_PATH = normalizePath(resolveProjectPath('packages/live/src/ui/worker.ts'))

const BUNDLES_FOLDER = join(cacheFolder, 'packed-host')
const SOURCES_FILE = 'sources.json'
const DAY_MS = 24 * 3600 * 1000

/** The bundle's path and its source files. */
interface HostBundle {
  file: string
  sources: string[]
}

const describeBundle = (sources: string[]): HostBundle => ({
  file: join(BUNDLES_FOLDER, hashFiles([...sources, ...listCatalogFiles()]), 'host.js'),
  sources,
})

/**
 * Finds the bundle for the current sources. Outdated bundles are deleted after a day, since a running talk may still
 * use them.
 */
async function findCachedBundle(): Promise<HostBundle | undefined> {
  let found: HostBundle | undefined
  for (const path of (await readdir(BUNDLES_FOLDER)).map(name => join(BUNDLES_FOLDER, name))) {
    // An unfinished or damaged entry is a cache miss.
    const bundle = await readFile(join(path, SOURCES_FILE), 'utf8')
      .then(text => describeBundle(JSON.parse(text)))
      .catch(() => {})
    if (bundle && dirname(bundle.file) === path) found = bundle
    else if (
      await stat(path).then(
        ({ mtimeMs }) => Date.now() - mtimeMs > DAY_MS,
        () => false,
      )
    )
      await rm(path, { recursive: true, force: true })
  }
  return found
}

async function buildBundle(): Promise<HostBundle> {
  const tempFolder = join(BUNDLES_FOLDER, `making-${process.pid}`)
  const sources = listCatalogFiles().map(normalizePath)
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [
      createMessageCatalogsPlugin(),
      {
        name: 'podium:sources',
        moduleParsed: ({ id }) => void sources.push(...[id.replace('?raw', '')].filter(existsSync)),
      },
    ],
    build: {
      outDir: tempFolder,
      minify: false,
      modulePreload: false,
      reportCompressedSize: false,
      target: 'esnext',
      lib: { entry: HOST_ENTRY, formats: ['es'] },
      // The dev server pre-bundles dependencies.
      rolldownOptions: { external: /^(?![a-z]:)[a-z@]/i, output: { entryFileNames: 'host.js' } },
    },
  })
  const bundle = describeBundle(sources.sort())
  await writeFile(join(tempFolder, SOURCES_FILE), JSON.stringify(sources))
  try {
    renameUnlessExists(tempFolder, dirname(bundle.file))
  } finally {
    await rm(tempFolder, { recursive: true, force: true })
  }
  return bundle
}

/**
 * Serves the simulated cluster, with its driver and renderer, to the worker as one module instead of 500 requests per
 * page load. Editing one of its sources reloads all pages.
 */
export function createBundleClusterHostPlugin(): Plugin {
  let bundle: Promise<HostBundle> | undefined
  const findOrBuildBundle = () =>
    mkdir(BUNDLES_FOLDER, { recursive: true })
      .then(findCachedBundle)
      .then(found => found ?? buildBundle())

  async function reloadIfBundled(file: string, client: DevEnvironment): Promise<void> {
    const isBundled = await bundle?.then(
      ({ sources }) => sources.includes(normalizePath(file)),
      // After a failed build, any change may be the fix.
      () => true,
    )
    if (!isBundled) return

    bundle = undefined
    client.moduleGraph.invalidateAll()
    client.hot.send({ type: 'full-reload' })
  }

  return {
    name: 'podium:bundle-cluster-host',
    apply: 'serve',
    enforce: 'pre',
    config: () => ({ server: { fs: { allow: [BUNDLES_FOLDER] } } }),
    resolveId: {
      filter: { id: /^\.\/host\.ts$/ },
      handler: async (_, importer) =>
        importer?.startsWith(WORKER_PATH) ? (await (bundle ??= findOrBuildBundle())).file : undefined,
    },
    hotUpdate({ type, file }) {
      if (this.environment.name === 'client' && type === 'update') void reloadIfBundled(file, this.environment)
    },
  }
}
