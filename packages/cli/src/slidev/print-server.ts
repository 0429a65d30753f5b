import type { DeckPrintInfo } from './print-info.ts'
import { basename, dirname } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { UserError } from '#base/errors'
import { getPrintInfo } from './print-info.ts'
import { loadSlides } from './restore-deck.ts'
import { slidevBin, startSlidev } from './slidev-process.ts'
import { assertServableStubs } from './stubs.ts'

/** A dev server for printing a deck in a browser. */
export interface PrintServer extends DeckPrintInfo {
  /** Errors that Vite has logged. */
  errors: string[]
  /** Returns the print view's URL with the given query string. */
  url: (query: string) => string
  close: () => Promise<void>
}

interface ReadyMessage {
  type: 'ready'
  port: number
  isHashRouter: boolean
  slides: Parameters<typeof getPrintInfo>[0]
}

type ChildMessage = ReadyMessage | { type: 'log' | 'failed'; error: string }

/** Loads the metadata for printing a deck's built site, including the slides that the deck imports. */
export async function loadPrintInfo(entry: string): Promise<DeckPrintInfo> {
  return getPrintInfo(await loadSlides(entry))
}

/**
 * Serves a deck on a free local port, as `slidev export` does. It runs in a child process, because Slidev caches the
 * first deck's folder per process.
 */
export async function startPrintServer(entry: string): Promise<PrintServer> {
  assertServableStubs(dirname(entry))

  const child = startSlidev([slidevBin, entry], {
    script: fileURLToPath(new URL('./print-server-process.js', import.meta.url)),
    cwd: process.cwd(),
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  const errors: string[] = []
  const exited = new Promise(resolve => child.once('close', resolve))
  const { port, isHashRouter, slides } = await new Promise<ReadyMessage>((resolve, reject) => {
    const fail = (reason: string) => reject(new UserError(`Slidev failed to load ${basename(entry)}: ${reason}`))
    child.on('error', reject).on('message', (message: ChildMessage) => {
      if (message.type === 'ready') resolve(message)
      else if (message.type === 'log') errors.push(message.error)
      else fail(message.error.split('\n')[0]!)
    })
    void exited.then(() => fail('it exited unexpectedly'))
  })
  return {
    ...getPrintInfo(slides),
    errors,
    url: query => `http://127.0.0.1:${port}/${isHashRouter ? `?${query}#/print` : `print?${query}`}`,
    async close() {
      if (child.connected) child.send('close')
      await exited
    },
  }
}
