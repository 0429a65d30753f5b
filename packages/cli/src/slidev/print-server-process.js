// The child process of print-server.ts. Arguments: Slidev's script and the deck.
import process from 'node:process'
import { createLogger } from 'vite'
import { load } from '../../../../bin/load.js'

const [slidevBin, entry] = process.argv.slice(2)

async function serve() {
  // Slidev resolves themes and its client relative to the running script. For a deck outside the project, that is the
  // only place to find them.
  process.argv = [process.argv[0], slidevBin]
  const { createServer, parser, resolveOptions } = await import('@slidev/cli')
  // Only Slidev's CLI loads setup/preparser.ts.
  const { createDeckPreparser } = await load('packages/cli/src/slidev/deck-preparser.ts')
  parser.injectPreparserExtensionLoader(async () => [createDeckPreparser(entry)])
  const options = await resolveOptions({ entry }, 'export')
  const customLogger = createLogger('error')
  // The parent reports errors with the article's line instead of Vite's code frame.
  customLogger.error = error => process.send({ type: 'log', error })
  const server = await createServer(options, {
    server: { host: '127.0.0.1', port: 0 },
    clearScreen: false,
    customLogger,
  })
  await server.listen()
  process.once('message', () => void server.close().finally(() => process.exit(0)))
  const { config, slides } = options.data
  process.send({
    type: 'ready',
    port: server.httpServer.address().port,
    isHashRouter: config.routerMode === 'hash',
    slides: slides.map(({ frontmatter }) => ({ frontmatter })),
  })
}

serve().catch(error => process.send({ type: 'failed', error: String(error?.message ?? error) }, () => process.exit(1)))
