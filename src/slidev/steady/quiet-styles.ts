import type { HotPayload, Plugin } from 'vite'

/** How long the server waits for more new classes before it sends a page its styles again, in ms. */
const PAUSE = 200

/** Whether a message brings UnoCSS' styles and nothing else. */
function isStyles(message: unknown): message is HotPayload {
  const { type, updates } = message as { type?: string, updates?: { path: string }[] }
  return type === 'update' && updates!.every(({ path }) => path.includes('/__uno'))
}

/**
 * UnoCSS sends all pages its styles whenever a module with new classes is loaded, and again when a page says that it
 * has got them, which each page does for each of four files:
 * on a busy machine it never ends, though nobody edits, and slides wait behind it. Here new styles are sent once.
 */
export function quietStyles(): Plugin {
  return {
    name: 'podium:quiet-styles',
    apply: 'serve',
    configureServer: {
      // Before UnoCSS listens.
      order: 'pre',
      handler({ ws }) {
        const on = ws.on.bind(ws) as (event: string, listener: () => void) => void
        const send = ws.send.bind(ws) as (...message: unknown[]) => void
        let waiting: NodeJS.Timeout | undefined
        Object.assign(ws, {
          on: (event: string, listener: () => void) => event === 'unocss:hmr' ? undefined : on(event, listener),
          send(...message: unknown[]) {
            if (!isStyles(message[0]))
              return send(...message)
            clearTimeout(waiting)
            waiting = setTimeout(send, PAUSE, ...message)
          },
        })
      },
    },
  }
}
