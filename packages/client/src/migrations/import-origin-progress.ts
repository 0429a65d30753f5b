/**
 * Progress that was stored for the whole origin, before each site had its own. Those entries are only read, because
 * another site may not have imported them yet.
 */
const SOLVED_KEY = 'podium-tasks'
const WORK_PREFIX = 'podium-exercise:'

/** No date or count was recorded. */
interface ImportedExercise {
  solved?: true
  commands: 0
  hints: 0
}

function readSolvedIds(): string[] {
  try {
    const ids: unknown = JSON.parse(localStorage.getItem(SOLVED_KEY) ?? '[]')
    return Array.isArray(ids) ? ids : []
  } catch {
    return []
  }
}

/**
 * Copies the unfinished work to a site, and returns the started and solved exercises by ID.
 * @param siteWorkPrefix the start of the site's keys for unfinished work
 */
export function importOriginProgress(siteWorkPrefix: string): Record<string, ImportedExercise> {
  const exercises = new Map<string, ImportedExercise>()

  for (const key of Object.keys(localStorage).filter(key => key.startsWith(WORK_PREFIX))) {
    const id = key.slice(WORK_PREFIX.length)
    localStorage.setItem(siteWorkPrefix + id, localStorage.getItem(key) ?? '')
    exercises.set(id, { commands: 0, hints: 0 })
  }
  for (const id of readSolvedIds()) exercises.set(id, { solved: true, commands: 0, hints: 0 })

  return Object.fromEntries(exercises)
}
