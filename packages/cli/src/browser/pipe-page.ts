import type { BrowserContextOptions } from 'playwright-core'
import type { CDPSession, CommandOptions } from 'puppeteer-core/internal/api/CDPSession.js'
import type { DiagramPage, PageRoute, PrintPage } from '#base/browser-page'
import { Buffer } from 'node:buffer'
import { EventEmitter } from 'node:events'
import { readFile } from 'node:fs/promises'
import { setTimeout } from 'node:timers/promises'
import { UserError } from '#base/errors'
import { createEvaluator } from './page-scripts.ts'

/** Playwright's generic fonts on Linux. */
const FONT_FAMILIES = {
  standard: 'Times New Roman',
  fixed: 'Monospace',
  serif: 'Times New Roman',
  sansSerif: 'Arial',
  cursive: 'Comic Sans MS',
  fantasy: 'Impact',
}

const BLOCK_SERVICE_WORKERS = 'if (navigator.serviceWorker) navigator.serviceWorker.register = async () => {}'
const NETWORK_CHANGED = 'net::ERR_NETWORK_CHANGED'
const RETRY_DELAY_MS = 1_000

/** The error's name before its message, and its stack after it. */
const RE_NAME_AND_STACK = /^\w*Error: |\n {4}at .*/g

/** Pages that share a process share its locale, and only the first can set it. */
function rethrowUnlessLocaleIsSet(error: Error): void {
  if (!error.message.includes('Another locale override is already in effect')) throw error
}

/** Runs in the page. */
async function waitForAttribute(name: string): Promise<void> {
  const waitForChange = (node: Node, options: MutationObserverInit) =>
    new Promise(resolve => new MutationObserver(resolve).observe(node, options))

  while (!document.documentElement) await waitForChange(document, { childList: true })
  const root = document.documentElement
  while (!root.hasAttribute(name)) await waitForChange(root, { attributeFilter: [name] })
}

/** A page of a `PipeBrowser`. It emits `request` and `requestfinished`, and `console` with the text. */
export class PipePage extends EventEmitter implements PrintPage, DiagramPage {
  /** The uncaught errors since the last load. */
  readonly errors: string[] = []
  readonly session: CDPSession
  readonly close: () => void
  readonly evaluate: PrintPage['evaluate']
  readonly evaluateHandle: PrintPage['evaluateHandle']
  private onNetworkChange?: () => void

  constructor(session: CDPSession, close: () => void) {
    super()
    const { evaluate, evaluateHandle } = createEvaluator(this.send)
    this.evaluate = evaluate
    this.evaluateHandle = evaluateHandle
    this.session = session
    this.close = close

    // A crashed page never answers. Closing it rejects the commands that wait.
    session.on('Inspector.targetCrashed', close)
    session.on('Network.requestWillBeSent', () => this.emit('request'))
    session.on('Network.loadingFinished', () => this.emit('requestfinished'))
    session.on('Network.loadingFailed', ({ errorText }) => errorText === NETWORK_CHANGED && this.onNetworkChange?.())
    session.on('Runtime.consoleAPICalled', ({ args }) => this.emit('console', String(args[0]?.value)))
    session.on('Runtime.exceptionThrown', ({ exceptionDetails: { exception, text } }) => {
      this.errors.push(String(exception?.description ?? exception?.value ?? text).replace(RE_NAME_AND_STACK, ''))
    })
  }

  private readonly send: CDPSession['send'] = (method, params, options) =>
    this.session.send(method, params, options).catch(cause => {
      if (!this.session.detached) throw cause
      throw new UserError('the browser crashed or was closed. Try again when more memory is free', { cause })
    })

  /** Applies the options that Podium's pages use, with Playwright's defaults. */
  async emulate(options: BrowserContextOptions, limit: CommandOptions): Promise<void> {
    const { viewport, deviceScaleFactor = 1, colorScheme, reducedMotion, offline } = options
    const { width, height } = viewport ?? { width: 1280, height: 720 }
    const screen = { width, height, screenWidth: width, screenHeight: height, deviceScaleFactor, mobile: false }
    const network = { offline: true, latency: 0, downloadThroughput: -1, uploadThroughput: -1 }
    const features = [
      { name: 'prefers-color-scheme', value: colorScheme ?? 'light' },
      { name: 'prefers-reduced-motion', value: reducedMotion ?? 'no-preference' },
      { name: 'prefers-contrast', value: 'no-preference' },
      { name: 'forced-colors', value: 'none' },
    ]

    await Promise.all([
      this.send('Page.enable', undefined, limit),
      this.send('Runtime.enable'),
      this.send('Network.enable'),
      this.send('Page.setFontFamilies', { fontFamilies: FONT_FAMILIES }),
      this.send('Page.addScriptToEvaluateOnNewDocument', { source: BLOCK_SERVICE_WORKERS }),
      this.send('Emulation.setFocusEmulationEnabled', { enabled: true }),
      this.send('Emulation.setLocaleOverride', { locale: 'en-US' }).catch(rethrowUnlessLocaleIsSet),
      this.send('Emulation.setDeviceMetricsOverride', screen),
      this.send('Emulation.setEmulatedMedia', { media: 'screen', features }),
      offline && this.send('Network.emulateNetworkConditions', network),
    ])
  }

  /** Opens a URL, and waits until `<html>` has an attribute. It starts again if a network change aborts a request. */
  async load(url: string, attribute: string): Promise<void> {
    this.errors.length = 0
    const interrupted = new Promise<false>(resolve => (this.onNetworkChange = () => resolve(false)))
    const loaded = this.send('Page.navigate', { url }).then(async ({ errorText }) => {
      if (errorText === NETWORK_CHANGED) return false
      if (errorText) throw new Error(`the page failed to load: ${errorText}`)
      await this.evaluate(waitForAttribute, attribute)
      return true
    })
    if (await Promise.race([interrupted, loaded])) return

    await setTimeout(RETRY_DELAY_MS)
    return this.load(url, attribute)
  }

  async setContent(html: string): Promise<void> {
    const { frameTree } = await this.send('Page.getFrameTree')
    await this.send('Page.setDocumentContent', { frameId: frameTree.frame.id, html })
  }

  /** A page can have one route. */
  async route(urlPattern: string, handle: (route: PageRoute) => Promise<void>): Promise<void> {
    this.session.on('Fetch.requestPaused', ({ requestId, request }) => {
      const abort = () => this.send('Fetch.failRequest', { requestId, errorReason: 'Failed' })
      const fulfill: PageRoute['fulfill'] = async ({ path, contentType, headers }) => {
        const entries = Object.entries({ ...headers, 'content-type': contentType })
        const responseHeaders = entries.map(([name, value]) => ({ name, value }))
        const body = await readFile(path, 'base64')
        await this.send('Fetch.fulfillRequest', { requestId, responseCode: 200, responseHeaders, body })
      }

      // A page waits forever for a request that is neither fulfilled nor aborted, unless it has been closed.
      handle({ request: () => ({ url: () => request.url }), fulfill, abort })
        .catch(abort)
        .catch(() => {})
    })
    await this.send('Fetch.enable', { patterns: [{ urlPattern }] })
  }

  readonly pdf: PrintPage['pdf'] = async ({ tagged, ...options }) => {
    const margins = { marginTop: 0, marginBottom: 0, marginLeft: 0, marginRight: 0 }
    const { stream: handle = '' } = await this.send('Page.printToPDF', {
      ...options,
      ...margins,
      generateTaggedPDF: tagged,
      generateDocumentOutline: false,
      transferMode: 'ReturnAsStream',
    })

    const chunks: Buffer[] = []
    for (;;) {
      const { data, base64Encoded, eof } = await this.send('IO.read', { handle })
      chunks.push(Buffer.from(data, base64Encoded ? 'base64' : 'utf8'))
      if (eof) return Buffer.concat(chunks)
    }
  }
}
