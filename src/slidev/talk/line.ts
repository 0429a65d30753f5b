import type { ViteHotContext } from 'vite/types/hot.d.ts'
import type { Arrival, Told } from './place.ts'
import { slidesTitle } from '@slidev/client'

/** How the windows of a talk speak with each other. */
export interface Line {
  /** Asks where the talk is, and says where this window is, for the case that nobody else is there. */
  join: (own: Arrival) => Promise<Told>
  /** Tells all windows, this one too, where a person has led the talk. */
  tell: (told: Told) => void
  listen: (hear: (told: Told) => void) => void
}

/** What a tab keeps when a person has led the talk there while no server heard it. */
export const AHEAD = 'podium:ahead'

/**
 * A page whose question isn't answered shows its own slide after this time, in ms, and goes where the talk is once the
 * answer comes.
 */
const PATIENCE = 5000

/** Through the development server, which holds where the talk is (`server.ts`). */
export function serverLine(hot: ViteHotContext): Line {
  let hear: (told: Told) => void = () => {}
  let answer: typeof hear | undefined
  let impatient: ReturnType<typeof setTimeout> | undefined
  let isLost = false
  hot.on('vite:ws:disconnect', () => isLost = true)
  hot.on('podium:joined', (talk: Told) => (answer ?? hear)(talk))
  return {
    join: own => new Promise((resolve) => {
      clearTimeout(impatient)
      answer = (talk) => {
        answer = undefined
        resolve(talk)
      }
      impatient = setTimeout(() => answer?.({ ...own, isPresented: own.isPresenter }), PATIENCE)
      hot.send('podium:join', own)
    }),
    tell(told) {
      if (isLost)
        sessionStorage.setItem(AHEAD, '')
      else
        hot.send('podium:step', told)
    },
    listen(listener) {
      hear = listener
      hot.on('podium:place', hear)
    },
  }
}

/**
 * Between the windows of one browser, for a built site:
 * no server holds the place, but an open presenter's view tells it whoever asks.
 */
export function browserLine(): Line {
  const channel = new BroadcastChannel(`podium ${slidesTitle}`)
  let talk: Told | undefined
  let hear: (told: Told) => void = () => {}
  channel.onmessage = ({ data }: MessageEvent<Told | 'where?'>) => {
    if (data !== 'where?')
      hear(talk = data)
    else if (talk?.isPresented)
      channel.postMessage({ ...talk, step: undefined })
  }
  return {
    async join({ slide, steps, isPresenter }) {
      channel.postMessage('where?')
      return talk = { slide, steps, isPresented: isPresenter }
    },
    tell(told) {
      channel.postMessage(talk = told)
      hear(told)
    },
    listen(listener) {
      hear = listener
    },
  }
}
