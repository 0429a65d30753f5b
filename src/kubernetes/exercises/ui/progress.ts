import { ref } from 'vue'
import { clearWork } from './saved-work.ts'

const STORAGE_KEY = 'podium-tasks'

/** Returns an empty list if the value is damaged or storage is blocked, as in some private windows. */
function readSolvedIds(): string[] {
  try {
    const ids = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]') as unknown
    return Array.isArray(ids) ? ids.map(String) : []
  } catch {
    return []
  }
}

/** IDs of the exercises solved in this browser. */
export const solvedIds = ref<readonly string[]>(readSolvedIds())

function writeSolvedIds(ids: readonly string[]): void {
  solvedIds.value = ids
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(ids))
  } catch {
    // Storage is blocked or full. The progress still lasts until the page closes.
  }
}

export function markSolved(id: string): void {
  writeSolvedIds([...new Set([...readSolvedIds(), ...solvedIds.value, id])])
}

/** Resets only the given exercises, because other sites on the same origin share the storage. */
export function resetProgress(ids: readonly string[]): void {
  writeSolvedIds(readSolvedIds().filter(id => !ids.includes(id)))
  ids.forEach(clearWork)
}
