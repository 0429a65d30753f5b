import { slidesTitle } from '@slidev/client'

/** Whether this window is on the speaker's own machine. */
export const isLocalhost: boolean = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)

/** Carries one kind of message to the other windows of a talk. A window doesn't receive its own messages. */
export interface Transport<Message> {
  send: (message: Message) => void
  listen: (listener: (message: Message) => void) => void
}

const STATE_REQUEST = 'state?'

/**
 * Uses the dev server, or on a static site a BroadcastChannel, which reaches only the same browser.
 * @param topic the kind of message
 * @param getState messages that bring a new window up to date on a static site. The dev server keeps its own copy.
 */
export function createTransport<Message>(
  topic: 'video' | 'look' | 'interactive',
  getState: () => Message[] = () => [],
): Transport<Message> {
  const event: string = `podium:${topic}`
  // Vite injects the HMR API only into modules that spell out this expression: destructuring yields undefined.
  const hot = import.meta.hot
  if (hot) return { send: message => hot.send(event, message), listen: listener => hot.on(event, listener) }

  const channel = new BroadcastChannel(`${event} ${slidesTitle}`)
  const send = (message: Message) => channel.postMessage(message)
  return {
    send,
    listen(listener) {
      channel.addEventListener('message', ({ data }) => {
        if (data === STATE_REQUEST) getState().forEach(send)
        else listener(data)
      })
      channel.postMessage(STATE_REQUEST)
    },
  }
}
