import type { HotPayload, Plugin } from 'vite'

const DEBOUNCE_MS = 200

/** Whether an HMR message updates only UnoCSS styles. */
function isUnocssUpdate(message: unknown): message is HotPayload {
  const { type, updates } = message as { type?: string; updates?: { path: string }[] }
  return type === 'update' && updates!.every(({ path }) => path.includes('/__uno'))
}

/**
 * Debounces UnoCSS updates. UnoCSS broadcasts its styles whenever a module adds classes, and again on every
 * acknowledgement, which each page sends for four files. On a busy machine this never settles and delays slide updates.
 */
export function createDebounceUnocssPlugin(): Plugin {
  return {
    name: 'podium:debounce-unocss',
    apply: 'serve',
    configureServer: {
      // Run before UnoCSS adds its listener.
      order: 'pre',
      handler({ ws }) {
        const on = ws.on.bind(ws) as (event: string, listener: () => void) => void
        const send = ws.send.bind(ws) as (...message: unknown[]) => void
        let timer: NodeJS.Timeout | undefined
        Object.assign(ws, {
          on: (event: string, listener: () => void) => (event === 'unocss:hmr' ? undefined : on(event, listener)),
          send(...message: unknown[]) {
            if (!isUnocssUpdate(message[0])) return send(...message)
            clearTimeout(timer)
            timer = setTimeout(send, DEBOUNCE_MS, ...message)
          },
        })
      },
    },
  }
}
