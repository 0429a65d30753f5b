import type { Rollup } from 'vite'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build } from 'vite'
import { projectRoot } from '../src/build/run-command.ts'

/** The size of the simulator in the site: the code that the scenes use, with its dependencies. */
export interface SimulatorSize {
  scenes: string[]
  /** Minified bytes. */
  minified: number
  /** Minified and gzipped bytes. */
  gzipped: number
  /** Gzipped bytes when it is split into the site's chunks, so that each slide loads only what it needs. */
  gzippedInChunks: number
  /** Bytes per folder before minification, without types. */
  parts: Record<string, number>
}

const simulatorFolder = join(projectRoot, 'packages/cluster/src')

/** Bundles scenes like the site build. `groups` assigns modules to chunks. */
async function bundle(
  scenes: string[],
  groups: { name: string; test: (id: string) => boolean }[] = [],
): Promise<Rollup.OutputChunk[]> {
  const { output } = (await build({
    root: projectRoot,
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      rollupOptions: {
        input: scenes,
        preserveEntrySignatures: 'strict',
        ...(groups.length > 0 && { output: { codeSplitting: { groups } } }),
      },
    },
  })) as Rollup.RollupOutput
  return output.filter(each => each.type === 'chunk')
}

/** Returns the share of a chunk's gzipped bytes that belongs to the simulator or to dependencies. */
function getSimulatorBytes({ code, modules }: Rollup.OutputChunk): number {
  const lengths = Object.entries(modules).map(([file, { renderedLength }]) => ({
    ofModel: file.startsWith(simulatorFolder) || file.includes('/node_modules/'),
    renderedLength,
  }))
  const sum = (all: typeof lengths) => all.reduce((total, each) => total + each.renderedLength, 0)
  return (gzipSync(code).length * sum(lengths.filter(each => each.ofModel))) / (sum(lengths) || 1)
}

/** Bundles all scenes twice, with the simulator in its own chunk and split as in the site, and measures it. */
export async function measureSimulatorSize(): Promise<SimulatorSize> {
  const folder = join(projectRoot, 'talk/scenes')
  const files = (await readdir(folder)).filter(name => name.endsWith('.ts')).map(name => join(folder, name))
  const texts = await Promise.all(files.map(file => readFile(file, 'utf8')))
  const scenes = files.filter((_, index) => texts[index]!.includes('export default defineScene'))
  const chunk = (await bundle(scenes, [{ name: 'model', test: id => id.startsWith(simulatorFolder) }])).find(
    ({ name }) => name === 'model',
  )!
  const inChunks = (await bundle(scenes)).reduce((sum, each) => sum + getSimulatorBytes(each), 0)
  const parts: Record<string, number> = {}
  for (const [file, { renderedLength }] of Object.entries(chunk.modules)) {
    const part =
      /\/model\/(etcd|apiserver|scheduler)\//.exec(file)?.[1] ??
      (file.includes('/node_modules/') ? 'libraries' : 'simulation and objects')
    parts[part] = (parts[part] ?? 0) + renderedLength
  }
  return {
    scenes: scenes.map(file => file.slice(folder.length + 1, -'.ts'.length)),
    minified: chunk.code.length,
    gzipped: gzipSync(chunk.code).length,
    gzippedInChunks: Math.round(inChunks),
    parts,
  }
}
