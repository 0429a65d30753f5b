import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '#base/errors'
import { defineSubcommand, loopbackPortArg } from '../define-subcommand.ts'
import { logSummary } from '../log/log.ts'
import { explainListenError, parsePort } from '../parse-option-values.ts'
import { onShutdown } from '../shutdown.ts'
import { getDefaultSitePath, isCourse } from '../site/default-site-path.ts'

const isSite = (folder: string) => existsSync(join(folder, 'index.html'))

function findSite(path: string | undefined): string {
  if (path !== undefined) {
    const built = getDefaultSitePath([path])
    const isSource =
      existsSync(path) && !isSite(path) && (!isCourse([path]) || (built !== 'dist/site' && isSite(built)))
    const folder = isSource ? built : path
    if (isSite(folder)) return folder
    throw new UserError(`${folder} is not a built site: it has no index.html. Run "podium build" first`)
  }
  const sites = ['dist/site', 'dist', ...readdirSync('.').filter(name => name.endsWith('-site'))].filter(isSite)
  if (sites.length === 1) return sites[0]!
  throw new UserError(
    sites.length === 0
      ? 'no built site found. Run "podium build" first, or pass the folder of the site'
      : `found several sites: ${sites.join(', ')}. Pass the one to preview`,
  )
}

export default defineSubcommand({
  name: 'preview',
  examples: [
    ['podium preview', 'Serve the site that was built in this folder'],
    ['podium preview talk-site --port 4173', 'Serve a given folder on a given port'],
  ],
  args: {
    site: {
      type: 'positional',
      required: false,
      description:
        'Folder of the site, or the article or lessons it was built from (default: dist/site, dist or NAME-site)',
    },
    port: loopbackPortArg,
  },
  async run({ site, port: portText }) {
    const port = parsePort(portText)
    const folder = findSite(site)
    // Imported lazily because Vite takes a second to load.
    const { servePreview } = await import('../site/preview-server.ts')
    const { url, close } = await servePreview(folder, port).catch(error => {
      throw explainListenError(error, port)
    })
    const { promise: stopped, resolve: stop } = Promise.withResolvers<void>()
    const unsubscribe = onShutdown(() => stop())
    console.log(`Serving ${folder} at ${url}`)
    logSummary('Press Ctrl+C to stop.')
    await stopped
    unsubscribe()
    await close()
  },
})
