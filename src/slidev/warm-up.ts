import type { ResolvedSlidevOptions } from '@slidev/types'
import type { DevEnvironment, Plugin } from 'vite'
import process from 'node:process'
import { runningModule } from './running-scenes.ts'
import { runningOn } from './scene-imports.ts'

interface Stage { slides: number, pages: string[] }

/** What is ready before somebody asks for it, in this order: the first slide, then what the presenter sees too. */
const STAGES: Stage[] = [{ slides: 1, pages: ['play'] }, { slides: 3, pages: ['play', 'presenter'] }]

/** Modules that pages load when somebody wants them, if ever: running clusters, and colours for code in an editor. */
const LATER = /\/components\/(?:live\/(?:ahead\.ts|.*\.vue)|tasks\/.*\.vue)|virtual:podium\/running|\/@?shiki(?:js)?\//

/** Whether a page that is opened first needs a module. */
function isNeeded(url: string, { slides, pages }: Stage): boolean {
  const slide = /\/@slidev\/slides\/(\d+)\/md|__slidev_(\d+)\.md/.exec(url)
  if (slide)
    return Number(slide[1] ?? slide[2]) <= slides
  const page = /\/client\/pages\/([\w/-]+)\.vue/.exec(url)?.[1]
  return page === undefined ? !LATER.test(url) : pages.includes(page)
}

/** What can't be prepared is told when it is asked for. */
const prepareOne = (client: DevEnvironment, url: string) => client.transformRequest(url).catch(() => {})

/** Prepares a module and all that it needs, as a browser would ask for them. */
async function prepare(client: DevEnvironment, url: string, stage: Stage, known = new Set<string>()): Promise<void> {
  known.add(url)
  await prepareOne(client, url)
  const module = await client.moduleGraph.getModuleByUrl(url)
  const next = [...module?.importedModules ?? []]
    .map(imported => imported.url)
    .filter(imported => !known.has(imported) && isNeeded(imported, stage))
  next.forEach(imported => known.add(imported))
  await Promise.all(next.map(imported => prepare(client, imported, stage, known)))
}

/**
 * Prepares the pages that are opened first as soon as the server has said its address, then the clusters of the deck's
 * own scenes: to play one in the middle of a talk would keep the room waiting. Then it tells the command that started
 * it: `podium present` leaves the machine alone until then.
 */
export function warmUp({ mode, clientRoot, data }: ResolvedSlidevOptions): Plugin {
  async function prepareAll(client: DevEnvironment) {
    for (const stage of STAGES)
      await prepare(client, `/@fs${clientRoot.replace(/^(?!\/)/, '/')}/main.ts`, stage)
    const hasScenes = data.slides.some(({ content }) => content.includes('<Scene'))
    for (const name of hasScenes ? runningOn(data.slides) : [])
      await prepareOne(client, runningModule(name))
    process.send?.('ready')
  }
  return {
    name: 'podium:warm-up',
    apply: () => mode === 'dev',
    configureServer(server) {
      const { listen } = server
      server.listen = async (...options) => {
        const listening = await listen(...options)
        // After Slidev's own lines.
        setTimeout(prepareAll, 0, server.environments.client)
        return listening
      }
    },
  }
}
