import { UserError } from '#base/errors'
import {
  defineSubcommand,
  explainListenError,
  loopbackPortArg,
  onShutdown,
  parsePort,
  realClusterArgs,
  statEntry,
} from '#cli/commands'
import { logSummary } from '#cli/log'
import { assertReadable, resolveTarget } from '#live/real-cluster'
import { startStepServer } from '#live/step-server'

export default defineSubcommand({
  name: 'watch',
  examples: [
    ['podium watch -n shop', 'Watch one namespace of the current context'],
    ['podium watch --record incident.story', 'Record the changes for a slide'],
  ],
  args: {
    ...realClusterArgs,
    record: { type: 'string', valueHint: 'file', description: 'Record the changes to a new .story file' },
    port: loopbackPortArg,
  },
  async run({ context, namespace, 'all-namespaces': isWhole = false, 'port': portText, record }) {
    const port = parsePort(portText)
    if (record !== undefined && statEntry(record))
      throw new UserError(`--record ${record}: the file already exists. Choose another name`)
    const target = await resolveTarget({ context, namespace, isWhole })
    await assertReadable(target)
    // Imported lazily because Vite takes a second to load.
    const { serveWatchPage } = await import('../site/serve-watch-page.ts')
    const { answer, ended, end } = startStepServer(target, line => console.error(line), record)
    const { url, close } = await serveWatchPage(answer, port).catch((error: NodeJS.ErrnoException) => {
      end()
      throw explainListenError(error, port)
    })
    const scope = target.namespace === undefined ? 'all namespaces' : `namespace ${target.namespace}`
    console.log(`Watching ${target.context} (${scope}, read-only): open ${url}`)
    logSummary('Run kubectl in another terminal to see its effects. Press Ctrl+C to stop.')
    const unsubscribe = onShutdown(end)
    await ended.finally(() => {
      unsubscribe()
      return close()
    })
  },
})
