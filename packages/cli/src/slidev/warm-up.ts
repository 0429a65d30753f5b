import type { ResolvedSlidevOptions } from '@slidev/types'
import type { DevEnvironment, Plugin } from 'vite'
import type { SlidevHooks } from '../extension.ts'
import process from 'node:process'
import { toViteFsUrl } from '#base/paths'

interface WarmUpStage {
  slides: number
  pages: string[]
  isLazyModule?: (url: string) => boolean
}

/** Warm-up order: the first slide, then what the presenter view also shows. */
const STAGES: WarmUpStage[] = [
  { slides: 1, pages: ['play'] },
  { slides: 3, pages: ['play', 'presenter'] },
]

/** Syntax highlighting for editors loads on demand, if at all. */
const RE_LAZY_MODULE = /\/@?shiki(?:js)?\//

/** Whether a module is needed in the given stage. */
function isNeeded(url: string, { slides, pages, isLazyModule }: WarmUpStage): boolean {
  const slide = /\/@slidev\/slides\/(\d+)\/md|__slidev_(\d+)\.md/.exec(url)
  if (slide) return Number(slide[1] ?? slide[2]) <= slides
  const page = /\/client\/pages\/([\w/-]+)\.vue/.exec(url)?.[1]
  return page === undefined ? !RE_LAZY_MODULE.test(url) && !isLazyModule?.(url) : pages.includes(page)
}

/** Errors are reported when the browser requests the module. */
const transformQuietly = (client: DevEnvironment, url: string) => client.transformRequest(url).catch(() => null)

/**
 * Whether transformed code imports a URL. Vite's module graph also lists watched files as imports, such as a scene's
 * Node-only sources. Transforming those would make Vite pre-bundle their packages and reload every window.
 */
function isImported(url: string, code: string): boolean {
  return code.includes(url.replace(/\?.*/, '').replace('\0', '__x00__'))
}

/** Transforms a module and its imports, as a browser would request them. */
async function transformRecursively(
  client: DevEnvironment,
  url: string,
  stage: WarmUpStage,
  visited = new Set<string>(),
): Promise<void> {
  visited.add(url)
  const code = (await transformQuietly(client, url))?.code ?? ''
  const module = await client.moduleGraph.getModuleByUrl(url)
  const next = [...(module?.importedModules ?? [])]
    .map(imported => imported.url)
    .filter(imported => !visited.has(imported) && isNeeded(imported, stage) && isImported(imported, code))
  next.forEach(imported => visited.add(imported))
  await Promise.all(next.map(imported => transformRecursively(client, imported, stage, visited)))
}

/**
 * Once the server is listening, transforms the first pages and then the modules that are slow to generate. Then
 * signals the parent: `podium present` defers its own work until then.
 */
export function createWarmUpPlugin(
  { mode, clientRoot, data }: ResolvedSlidevOptions,
  { isLazyModule, listSlowModules }: Partial<SlidevHooks> = {},
): Plugin {
  async function warmUp(client: DevEnvironment) {
    for (const stage of STAGES)
      await transformRecursively(client, toViteFsUrl(`${clientRoot}/main.ts`), {
        ...stage,
        isLazyModule,
      })
    for (const id of listSlowModules?.(data.slides) ?? []) await transformQuietly(client, id)
    process.send?.('ready')
  }
  return {
    name: 'podium:warm-up',
    apply: () => mode === 'dev',
    configureServer(server) {
      const { listen } = server
      server.listen = async (...options) => {
        const listening = await listen(...options)
        // Start after Slidev's startup output.
        setTimeout(() => process.send?.('listening'))
        setTimeout(() => void warmUp(server.environments.client))
        return listening
      }
    },
  }
}
