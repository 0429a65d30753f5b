/** What a tab remembers of the talk across reloads. */
import type { SlidePosition } from '../../shared/talk-position.ts'
import { UNSENT_STEP_KEY } from './position-channel.ts'

/** Set once the tab has joined the talk. */
const JOINED_KEY = 'podium:joined'
/** The current slide's name. Its number changes when a slide is inserted before it. */
const CURRENT_SLIDE_KEY = 'podium:slide'

interface TabSession {
  /** The position before the reload, or else the one in the URL. */
  position: SlidePosition
  isReloaded: boolean
  /** Its last step didn't reach the other windows. */
  isAhead: boolean
}

export function readTabSession(requested: SlidePosition, slideNames: string[]): TabSession {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  // A page that was reloaded by a save before it ever joined counts as newly opened.
  const isReloaded = navigation?.type === 'reload' && sessionStorage.getItem(JOINED_KEY) !== null

  const savedSlide = isReloaded ? sessionStorage.getItem(CURRENT_SLIDE_KEY) : null
  const slide = slideNames.find(name => name === savedSlide) ?? requested.slide

  return { position: { ...requested, slide }, isReloaded, isAhead: sessionStorage.getItem(UNSENT_STEP_KEY) !== null }
}

export function markTabJoined(): void {
  sessionStorage.removeItem(UNSENT_STEP_KEY)
  sessionStorage.setItem(JOINED_KEY, '')
}

export function saveCurrentSlide(name: string): void {
  sessionStorage.setItem(CURRENT_SLIDE_KEY, name)
}
