import type { ResolvedSlidevOptions } from '@slidev/types'
import process from 'node:process'
import { createLogger } from 'vite'
import { slidevBin } from './run.ts'

/** What a print needs to know of a deck. */
export interface PrintedDeck {
  facts: { author?: string, subject?: string }
  /** the names that links use for slides, and their numbers from 1 */
  aliases: Record<string, number>
  /** how many there are */
  slides: number
  /** the place of each in its article */
  sources: string[]
}

/** A deck that is served for a browser to print. */
export interface PrintServer extends PrintedDeck {
  /** what Vite has said of slides that fail */
  errors: string[]
  /** the address of the print view, with what it is told */
  url: (query: string) => string
  close: () => Promise<void>
}

/** A deck as Slidev reads it, its imported files too. */
async function resolve(entry: string, mode: 'build' | 'export'): Promise<ResolvedSlidevOptions> {
  // Slidev looks for themes and its own parts beside the program that was started:
  // for a deck in a folder of its own that is the only place where they are.
  process.argv[1] = slidevBin
  const { resolveOptions } = await import('@slidev/cli')
  return resolveOptions({ entry }, mode)
}

function printed({ data: { config, slides } }: ResolvedSlidevOptions): PrintedDeck {
  return {
    facts: { author: config.author, subject: typeof config.info === 'string' ? config.info : undefined },
    aliases: Object.fromEntries(
      slides.flatMap(({ frontmatter }, index) =>
        frontmatter.routeAlias ? [[String(frontmatter.routeAlias), index + 1]] : []),
    ),
    slides: slides.length,
    sources: slides.map(({ frontmatter }) => String(frontmatter.source ?? '')),
  }
}

/** What a print of a deck's built site needs to know. */
export async function printedDeck(entry: string): Promise<PrintedDeck> {
  return printed(await resolve(entry, 'build'))
}

/** Serves a deck as Slidev's own export does, on a free port of this machine. */
export async function serveForPrint(entry: string): Promise<PrintServer> {
  const options = await resolve(entry, 'export')
  const { createServer } = await import('@slidev/cli')
  const errors: string[] = []
  const customLogger = createLogger('error')
  // What fails on a slide is told with the article's line, not with Vite's own frame around it.
  customLogger.error = message => void errors.push(message)
  const server = await createServer(options, {
    server: { host: '127.0.0.1', port: 0 },
    clearScreen: false,
    customLogger,
  })
  await server.listen()
  const address = server.httpServer!.address()
  if (address === null || typeof address === 'string')
    throw new Error('The print server has no port')
  const path = options.data.config.routerMode === 'hash'
    ? (query: string) => `?${query}#/print`
    : (query: string) => `print?${query}`
  return {
    ...printed(options),
    errors,
    url: (query: string) => `http://127.0.0.1:${address.port}/${path(query)}`,
    close: () => server.close(),
  }
}
