import type { ResolvedSlidevOptions } from '@slidev/types'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Plugin } from 'vite'
import type { PasswordGate } from './password-gate.ts'
import process from 'node:process'
import { isCrossOriginRequest } from './cross-origin-check.ts'
import { createPasswordGate, generatePassword } from './password-gate.ts'
import { disablePublicIpLookup, formatRemoteInstructions } from './remote-access.ts'
import { isValidStateUpdate } from './shared-state.ts'

interface GuardOptions {
  gate: PasswordGate | undefined
  /** Hosts allowed in addition to the server's own. */
  allowedHosts: readonly string[]
  getSlideCount: () => number
}

/** Shown for links from other sites. Following its link is a same-origin navigation. */
const CONFIRMATION_PAGE =
  '<!DOCTYPE html>\n<html lang="en">\n<meta charset="utf-8">\n<title>Slides</title>\n' +
  '<p>Another site has sent you here.\n<p><a href="">Open the slides</a>\n'

function sendForbidden(response: ServerResponse, body: string, type = 'text/plain'): void {
  response.writeHead(403, { 'Content-Type': `${type}; charset=utf-8` }).end(body)
}

/** Rejects a forbidden request, or calls `next`. */
async function filterRequest(
  request: IncomingMessage,
  response: ServerResponse,
  { gate, allowedHosts: names, getSlideCount: slides }: GuardOptions,
  next: () => void,
): Promise<void> {
  if (gate && !gate.authenticate(request, response)) {
    gate.sendLoginPage(response)
  } else if (isCrossOriginRequest(request, names)) {
    request.headers['sec-fetch-dest'] === 'document'
      ? sendForbidden(response, CONFIRMATION_PAGE, 'text/html')
      : sendForbidden(response, 'Forbidden: this server only accepts requests from its own pages\n')
  } else if (['GET', 'HEAD'].includes(request.method!) || (await isValidStateUpdate(request, slides()))) {
    next()
  } else {
    sendForbidden(response, 'The slides are read-only. Edit the article instead\n')
  }
}

/**
 * Protects Slidev's dev server, whose endpoints have no access control. Blocks cross-origin reads and writes, blocks
 * all slide edits, and requires the password with `--remote`.
 * Without it, any page in the presenter's browser could overwrite slides and so run scripts (`/__slidev/slides/…`
 * parses any body), corrupt the shared state (`/@server-reactive/…` validates nothing), control windows, launch the
 * editor, read the notes through `/__mcp` and install packages. Slidev also sends its password to every page for a
 * client-side check.
 * Other pages can't embed the slides either, which includes the preview of Slidev's VS Code extension.
 * Tested in `tests/e2e/guard.test.ts` and documented in docs/guide/presenting.md.
 */
export function createGuardPlugin(options: ResolvedSlidevOptions): Plugin {
  const password =
    options.remote === undefined ? undefined : options.remote || (process.env.PODIUM_PASSWORD ??= generatePassword())
  const gate = password === undefined ? undefined : createPasswordGate(password)
  // Otherwise Slidev sends the password to every page for a client-side check.
  options.remote = undefined
  return {
    name: 'podium:guard',
    apply: 'serve',
    configureServer(server) {
      const { httpServer, config, listen } = server
      if (!httpServer) return
      if (password !== undefined) {
        disablePublicIpLookup()
        server.listen = async (...options) => {
          const listening = await listen(...options)
          // Print after Slidev's startup output.
          setTimeout(
            () => void formatRemoteInstructions(config.server.port, password).then(text => console.log(`\n${text}`)),
            300,
          )
          return listening
        }
      }
      const { allowedHosts } = config.server
      const rules: GuardOptions = {
        gate,
        allowedHosts: Array.isArray(allowedHosts) ? allowedHosts : [],
        getSlideCount: () => options.data.slides.length,
      }
      // Wrapping `emit` runs the guard before all listeners and middleware, whenever they were added.
      const emit = httpServer.emit.bind(httpServer) as (event: string | symbol, ...details: unknown[]) => boolean
      httpServer.emit = (event: string | symbol, ...details: unknown[]) => {
        const [request, responseOrSocket] = details as [IncomingMessage, unknown]
        if (event === 'request') {
          void filterRequest(request, responseOrSocket as ServerResponse, rules, () => emit(event, ...details))
          return true
        }
        if (
          event === 'upgrade' &&
          ((gate && !gate.authenticate(request)) || isCrossOriginRequest(request, rules.allowedHosts))
        ) {
          ;(responseOrSocket as Duplex).end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n')
          return true
        }
        return emit(event, ...details)
      }
    },
  }
}
