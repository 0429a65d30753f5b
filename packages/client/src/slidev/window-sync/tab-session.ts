/** What a tab remembers of the talk across reloads. */
import type { SlidePosition } from '../../shared/talk-position.ts'
import { UNSENT_STEP_KEY } from './position-channel.ts'

/** Set once the tab has joined the talk. */
const JOINED_KEY = 'podium:joined'
/** The current slide's name. Its number changes when a slide is inserted before it. */
const CURRENT_SLIDE_KEY = 'podium:slide'
/** A reload restores the URL that it began with, although the old page still takes steps until the server answers. */
const CURRENT_STEPS_KEY = 'podium:steps'

interface TabSession {
  /** The position before the reload, or else the one in the URL. */
  position: SlidePosition
  isReloaded: boolean
  /** Someone typed its URL or followed a link, rather than reloading or going back. */
  isOpened: boolean
  /** Its last step didn't reach the other windows. */
  isAhead: boolean
}

export function readTabSession(requested: SlidePosition, slideNames: string[]): TabSession {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  // A page that was reloaded by a save before it ever joined counts as newly opened.
  const isReloaded = navigation?.type === 'reload' && sessionStorage.getItem(JOINED_KEY) !== null
  const isOpened = !isReloaded && navigation?.type !== 'back_forward'

  const savedSlide = isReloaded ? sessionStorage.getItem(CURRENT_SLIDE_KEY) : null
  const slide = slideNames.find(name => name === savedSlide)
  const steps = Number(sessionStorage.getItem(CURRENT_STEPS_KEY) ?? requested.steps)
  const position = slide === undefined ? requested : { slide, steps }

  return { position, isReloaded, isOpened, isAhead: sessionStorage.getItem(UNSENT_STEP_KEY) !== null }
}

export function markTabJoined(): void {
  sessionStorage.removeItem(UNSENT_STEP_KEY)
  sessionStorage.setItem(JOINED_KEY, '')
}

export function savePosition({ slide, steps }: SlidePosition): void {
  sessionStorage.setItem(CURRENT_SLIDE_KEY, slide)
  sessionStorage.setItem(CURRENT_STEPS_KEY, String(steps))
}
