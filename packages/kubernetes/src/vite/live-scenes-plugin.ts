import type { Plugin } from 'vite'
import { normalize } from 'node:path'
import { hashContent } from '#base/cache'
import { isBlockName, loadBlockCheckpoints } from '#live/load-block'
import { listSceneNames } from '../scene-files/find-scene-files.ts'
import { loadCheckpoints } from './simulate-scene.ts'

const prefix = 'virtual:podium/running'

/** Returns the ID of the virtual module with a scene's steps for interactive mode. */
export const getLiveSceneModuleId = (name: string): string => `${prefix}/${name}`

const generateCheckpointModule = (checkpoint: string) => `export default ${JSON.stringify(checkpoint)}`

/** The path of a step's cluster in a site's playground. Steps with the same cluster share a file. */
export function getCheckpointFileName(checkpoint: string): string {
  return `assets/checkpoint-${hashContent(checkpoint).slice(0, 8)}.js`
}

interface LiveScenesOptions {
  /** Defaults to all scenes. */
  getIncludedScenes?: (() => string[]) | undefined
  /**
   * The URL of the site's playground, relative to the page. The clusters total 10 MB, so only the playground's own
   * build (`./`) emits them, and the decks load them from there.
   */
  playgroundUrl?: string | undefined
  /** Returns a scene block's JSON input. The playground doesn't know a deck's blocks, so the deck has their clusters. */
  findBlock?: (name: string) => string | undefined
}

/**
 * Serves each scene step as a cluster that can be resumed. `virtual:podium/running` lists the scenes, each scene lists
 * its steps, and each step's cluster is a separate chunk of about 60 kB. Nothing loads until interactive mode starts.
 */
export function createLiveScenesPlugin({
  getIncludedScenes = listSceneNames,
  playgroundUrl,
  findBlock,
}: LiveScenesOptions = {}): Plugin {
  const scenes = new Map<string, ReturnType<typeof loadCheckpoints>>()
  const emittedFiles = new Set<string>()
  const simulate = async (name: string): ReturnType<typeof loadCheckpoints> => {
    const block = findBlock?.(name)
    return block ? { value: await loadBlockCheckpoints(JSON.parse(block)), dependencies: [] } : loadCheckpoints(name)
  }
  const loadScene = (name: string) => {
    const scene = scenes.get(name) ?? simulate(name)
    scenes.set(name, scene)
    return scene
  }
  return {
    name: 'podium:running-scenes',
    resolveId: { filter: { id: /^virtual:podium\/running(?:\/|$)/ }, handler: id => `\0${id}` },
    async watchChange(file) {
      for (const [name, scene] of scenes) {
        if ((await scene).dependencies.includes(normalize(file))) scenes.delete(name)
      }
    },
    load: {
      filter: { id: /^\0virtual:podium\/running(?:\/|$)/ },
      async handler(id) {
        const [name, step] = id.slice(prefix.length + 2).split('/')
        const formatLazyEntry = (key: string | number, path: string) =>
          `${JSON.stringify(key)}: () => import(${JSON.stringify(`${prefix}/${path}`)})`
        // Whether a scene has a cluster is only known after simulating it.
        if (!name)
          return `export const scenes = { ${getIncludedScenes()
            .map(scene => formatLazyEntry(scene, scene))
            .join(', ')} }`
        const {
          value: {
            chapter: { frames },
            clusters,
          },
          dependencies,
        } = await loadScene(name)
        dependencies.forEach(file => this.addWatchFile(file))
        if (step) return generateCheckpointModule(clusters[Number(step.replace('cluster-', ''))]!)
        const entries = clusters.flatMap((cluster, index) => {
          if (!cluster) return []
          if (playgroundUrl === undefined || isBlockName(name))
            return formatLazyEntry(index, `${name}/cluster-${index}`)
          const fileName = getCheckpointFileName(cluster)
          if (playgroundUrl === './' && !emittedFiles.has(fileName))
            this.emitFile({ type: 'asset', fileName, source: generateCheckpointModule(cluster) })
          emittedFiles.add(fileName)
          const url = `new URL(${JSON.stringify(playgroundUrl + fileName)}, document.baseURI).href`
          return `${index}: () => import(/* @vite-ignore */ ${url})`
        })
        return `export const frames = JSON.parse(${JSON.stringify(JSON.stringify(frames))})
export const clusters = { ${entries.join(', ')} }`
      },
    },
  }
}
