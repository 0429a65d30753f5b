import type { ResolvedSlidevOptions } from '@slidev/types'
import type { DevEnvironment, Plugin, ViteDevServer } from 'vite'
import { join } from 'node:path'
import { unescape } from 'node:querystring'
import { isWithin } from '#base/paths'
import { isStub } from './stubs.ts'

/** Slidev keeps its list of layouts for two seconds. */
const RELOAD_DELAY_MS = 2_100
const RE_TEMPLATE = /\.(?:md|vue)$/
const RE_STUB_FOLDER = /\/(?:components|layouts|own)\//

/** Once Vite has transformed a stub, it serves the user's file too. */
async function isUnusedStub(url: string, { pluginContainer, moduleGraph }: DevEnvironment): Promise<boolean> {
  const path = unescape(url.split('?')[0]!)
  const resolved = RE_STUB_FOLDER.test(path) ? await pluginContainer.resolveId(path) : undefined
  if (!resolved) return false

  return !moduleGraph.getModuleById(resolved.id)?.importers.size && isStub(resolved.id)
}

/** Tags and layouts are resolved when a slide is transformed, so Vite doesn't know which slides a new stub affects. */
function reloadOnStubChanges({ watcher, environments: { client } }: ViteDevServer, deckFolder: string): void {
  let timer: NodeJS.Timeout | undefined
  const reload = () => {
    for (const [id, module] of client.moduleGraph.idToModuleMap) {
      if (RE_TEMPLATE.test(id) && !id.includes('/node_modules/')) client.moduleGraph.invalidateModule(module)
    }
    client.hot.send({ type: 'full-reload' })
  }
  const scheduleReload = (file: string) => {
    if (!file.endsWith('.ts') || !['components', 'layouts'].some(name => isWithin(join(deckFolder, name), file))) return
    clearTimeout(timer)
    timer = setTimeout(reload, RELOAD_DELAY_MS).unref()
  }

  watcher.on('add', scheduleReload).on('unlink', scheduleReload)
}

/** Serves only the stubs that the slides use, and applies new and deleted ones while presenting. */
export function createStubsPlugin({ userRoot, mode }: Pick<ResolvedSlidevOptions, 'userRoot' | 'mode'>): Plugin {
  return {
    name: 'podium:stubs',
    apply: 'serve',
    configureServer(server) {
      if (mode === 'dev') reloadOnStubChanges(server, userRoot)

      server.middlewares.use((request, response, next) => {
        isUnusedStub(request.url!, server.environments.client).then(
          isUnused => (isUnused ? response.writeHead(403).end('Forbidden: no slide uses this file\n') : next()),
          next,
        )
      })
    },
  }
}
