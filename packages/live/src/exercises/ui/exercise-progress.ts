import type { ExerciseProgress } from '#client/site'
import { formatDate, updateProgress } from '#client/site'

/** The results describe the way to the first solution, so later attempts don't change them. */
function updateUnsolved(id: string, change: (entry: ExerciseProgress) => void): void {
  updateProgress(({ exercises }) => {
    const entry = (exercises[id] ??= { commands: 0, hints: 0 })
    if (!entry.solved) change(entry)
  })
}

export const recordCommand = (id: string) => updateUnsolved(id, entry => (entry.commands += 1))

/** `nth` starts at 1. Reading a hint again doesn't count. */
export const recordHint = (id: string, nth: number) =>
  updateUnsolved(id, entry => (entry.hints = Math.max(entry.hints, nth)))

export const recordSolved = (id: string) => updateUnsolved(id, entry => (entry.solved = formatDate(new Date())))
