/** A student's progress. It is stored per site, because sites on GitHub Pages share an origin. */
import type { Place } from './page-state.ts'
import type { Unit } from './table-of-contents.ts'
import { importOriginProgress } from '../migrations/import-origin-progress.ts'
import { getPageInfo, getPageState, updatePageState } from './page-state.ts'

export interface ExerciseProgress {
  /** The local date as `2027-01-12`, or true if it was imported without one. */
  solved?: string | true
  commands: number
  hints: number
}

/** It may have IDs that the table of contents no longer has. */
export interface Progress {
  /** The name on the results. */
  name?: string
  /** The target of Continue, and of the header's tabs on the home page. */
  last?: { lesson: string; section: string; view: 'read' | 'slides' }
  /** Section IDs by lesson. */
  seen: Record<string, string[]>
  /** By exercise ID. An exercise has an entry once it is started. */
  exercises: Record<string, ExerciseProgress>
}

const getProgressKey = (): string => `podium:${getPageInfo().root.pathname}`
const getWorkPrefix = (): string => `${getProgressKey()} exercise:`

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** The record has no prototype, because a lesson or an exercise may be named `constructor`. */
function toRecord<T>(value: unknown, isValid: (entry: unknown) => boolean): Record<string, T> {
  const entries = Object.entries(value ?? {}).filter(([, entry]) => isValid(entry))
  return Object.assign(Object.create(null), Object.fromEntries(entries))
}

/** Drops whatever is damaged. */
function toProgress(value: unknown): Progress {
  const { name, last, seen, exercises } = (value ?? {}) as Partial<Progress>
  return {
    ...(typeof name === 'string' && { name }),
    ...(typeof last?.section === 'string' && { last }),
    seen: toRecord(seen, Array.isArray),
    exercises: toRecord(exercises, entry => {
      const { commands, hints } = (entry ?? {}) as Partial<ExerciseProgress>
      return Number.isInteger(commands) && Number.isInteger(hints)
    }),
  }
}

function startProgress(): Progress {
  const progress = toProgress({ exercises: importOriginProgress(getWorkPrefix()) })
  localStorage.setItem(getProgressKey(), JSON.stringify(progress))
  return progress
}

/** Reads the storage each time, because several tabs may be open. */
export function readProgress(): Progress {
  const { unsavedProgress } = getPageState()
  if (unsavedProgress) return toProgress(unsavedProgress)
  try {
    const stored = localStorage.getItem(getProgressKey())
    return stored === null ? startProgress() : toProgress(parseJson(stored))
  } catch {
    return toProgress({})
  }
}

/** False if storage is blocked or full, or is the slides' in-memory replacement. */
export function isProgressSaved(): boolean {
  try {
    // The first read of the progress stores it, and site.js starts with one.
    const isStored = localStorage instanceof Storage && localStorage.getItem(getProgressKey()) !== null
    return isStored && !getPageState().unsavedProgress
  } catch {
    return false
  }
}

function writeProgress(progress: Progress): void {
  let unsavedProgress: Progress | undefined
  try {
    localStorage.setItem(getProgressKey(), JSON.stringify(progress))
  } catch {
    // Storage is blocked or full. The progress still lasts until the page closes.
    unsavedProgress = progress
  }
  updatePageState({ unsavedProgress })
}

/** Saves the changes that `change` makes to its argument, and notifies the subscribers. */
export function updateProgress(change: (progress: Progress) => void): void {
  const progress = readProgress()
  const before = JSON.stringify(progress)
  change(progress)
  if (JSON.stringify(progress) !== before) writeProgress(progress)
}

/** Returns the localStorage key of an exercise's unfinished work. */
export function getWorkKey(id: string): string {
  // The first read imports the work that was stored for the whole origin.
  readProgress()
  return getWorkPrefix() + id
}

/** Also discards unfinished work. */
export function resetProgress(): void {
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(getWorkPrefix())) localStorage.removeItem(key)
  } catch {
    // Storage is blocked, so nothing was saved.
  }
  writeProgress(toProgress({}))
}

/** Copies what was saved under a lesson's other names. It stays there too, because the lesson may get one back. */
export function importAliasProgress({ seen, last }: Progress, units: readonly Unit[]): void {
  for (const { lesson, aliases = [], sections } of units) {
    const ids = aliases.flatMap(alias => seen[alias] ?? []).filter(id => sections.some(section => section.id === id))
    if (ids.length > 0) seen[lesson] = [...new Set([...(seen[lesson] ?? []), ...ids])]
    if (last && aliases.includes(last.lesson)) last.lesson = lesson
  }
}

/** Marks sections of the page's lesson. */
export function markSeen(sections: readonly string[]): void {
  const { lesson } = getPageInfo()
  updateProgress(({ seen }) => (seen[lesson] = [...new Set([...(seen[lesson] ?? []), ...sections])]))
}

/** Tells the header what the page shows. A section also becomes the target of Continue. */
export function setPlace(place: Place): void {
  const { lesson, view } = getPageInfo()
  const { section } = place
  if (section !== undefined && (view === 'read' || view === 'slides'))
    updateProgress(progress => (progress.last = { lesson, section, view }))
  updatePageState({ place })
}

/** Returns the share of sections seen and exercises solved, from 0 to 100. It is 100 only if all of them are. */
export function getPercentDone(units: readonly Unit[], { seen, exercises }: Progress): number {
  const items = units.flatMap(unit => [
    ...unit.sections.map(({ id }) => seen[unit.lesson]?.includes(id)),
    ...unit.exercises.map(({ id }) => exercises[id]?.solved),
  ])
  return Math.floor((100 * items.filter(Boolean).length) / Math.max(1, items.length))
}

/** Formats the local date as `2027-01-12`. */
export function formatDate(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10)
}
