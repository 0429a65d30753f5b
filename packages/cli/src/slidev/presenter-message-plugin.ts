import type { Plugin } from 'vite'
import type { DeckMessage } from '#client/slidev'
import process from 'node:process'

/**
 * Forwards status messages, such as compile errors, from the parent CLI process to the browser. They arrive over IPC,
 * and an empty one clears the last.
 */
export function createDeckMessagePlugin(): Plugin {
  return {
    name: 'podium:deck-message',
    apply: 'serve',
    // Vite's error overlay would cover the projected slide. Errors go to the presenter view instead.
    config: () => ({ server: { hmr: { overlay: false } } }),
    configureServer(server) {
      let message: DeckMessage = { text: '', isFailure: false }
      process.on('message', received => {
        message = received as DeckMessage
        server.ws.send('podium:message', message)
      })
      // Exit if the parent dies, since nothing else would stop this server.
      process.on('disconnect', () => process.exit())
      // A page requests the current message when it loads.
      server.ws.on('podium:message?', (_, client) => client.send('podium:message', message))
    },
  }
}
