import { slidesTitle } from '@slidev/client'

/** Whether this window is on the speaker's own machine. */
export const isAtHome: boolean = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)

/** How the windows of a talk tell each other one kind of thing. */
export interface Wire<Message> {
  tell: (message: Message) => void
  listen: (hear: (message: Message) => void) => void
}

/** Through the development server (`server.ts`); on a built site, which has none, between the windows of a browser. */
export function wire<Message>(kind: 'film' | 'look'): Wire<Message> {
  const { hot } = import.meta
  const event: string = `podium:${kind}`
  if (hot)
    return { tell: message => hot.send(event, message), listen: hear => hot.on(event, hear) }
  const channel = new BroadcastChannel(`${event} ${slidesTitle}`)
  return {
    tell: message => channel.postMessage(message),
    listen: hear => channel.addEventListener('message', ({ data }) => hear(data)),
  }
}
