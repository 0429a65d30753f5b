import type { Plugin } from 'vite'
import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { build, normalizePath } from 'vite'
import { cache, fileOf } from '../files.ts'
import { stateOf } from '../kept.ts'

/** What runs a cluster in a page, and the worker that imports it. */
const host = fileOf('src/components/live/host.ts')
const worker = normalizePath(fileOf('src/components/live/worker.ts'))

const folder = join(cache, 'packed-host')
const SOURCES = 'sources.json'
const DAY = 24 * 3600 * 1000

/** The module, and the files that it was made from. */
interface Packed { file: string, sources: string[] }

const packedOf = (sources: string[]): Packed => ({ file: join(folder, stateOf(sources), 'host.js'), sources })

/** What was packed of the sources as they are now. Older ones go after a day: until then a talk may show them. */
async function findPacked(): Promise<Packed | undefined> {
  let found: Packed | undefined
  for (const path of (await readdir(folder)).map(name => join(folder, name))) {
    const packed = await readFile(join(path, SOURCES), 'utf8').then(text => packedOf(JSON.parse(text))).catch(() => {})
    if (packed && dirname(packed.file) === path)
      found = packed
    else if (await stat(path).then(({ mtimeMs }) => Date.now() - mtimeMs > DAY, () => false))
      await rm(path, { recursive: true, force: true })
  }
  return found
}

async function pack(): Promise<Packed> {
  const aside = join(folder, `making-${process.pid}`)
  const sources: string[] = []
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [{ name: 'podium:sources', moduleParsed: ({ id }) => void (existsSync(id) && sources.push(id)) }],
    build: {
      outDir: aside,
      minify: false,
      modulePreload: false,
      reportCompressedSize: false,
      target: 'esnext',
      lib: { entry: host, formats: ['es'] },
      // Packages are the server's to prepare.
      rolldownOptions: { external: /^(?![a-z]:)[a-z@]/i, output: { entryFileNames: 'host.js' } },
    },
  })
  const packed = packedOf(sources.sort())
  await writeFile(join(aside, SOURCES), JSON.stringify(sources))
  // Somebody else may have been faster.
  await rename(aside, dirname(packed.file)).catch(() => rm(aside, { recursive: true, force: true }))
  return packed
}

/**
 * Serves a page's worker the simulated cluster, and all that drives and draws it, as one module: it would ask for five
 * hundred, each time that the page is loaded. Whoever works on them has all pages loaded anew with each save.
 */
export function packedHost(): Plugin {
  let packed: Promise<Packed> | undefined
  const prepare = () => mkdir(folder, { recursive: true }).then(findPacked).then(found => found ?? pack())
  return {
    name: 'podium:packed-host',
    apply: 'serve',
    enforce: 'pre',
    config: () => ({ server: { fs: { allow: [folder] } } }),
    resolveId: {
      filter: { id: /^\.\/host\.ts$/ },
      handler: async (_, importer) => importer?.startsWith(worker) ? (await (packed ??= prepare())).file : undefined,
    },
    configureServer({ watcher, environments: { client } }) {
      watcher.on('change', async (file) => {
        // After a mistake, any change may mend it.
        if (!await packed?.then(({ sources }) => sources.includes(normalizePath(file)), () => true))
          return
        packed = undefined
        client.moduleGraph.invalidateAll()
        client.hot.send({ type: 'full-reload' })
      })
    },
  }
}
