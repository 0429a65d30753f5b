import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'

/** The kinds of recording, which are subdirectories of the recordings root. */
export type RecordingKind = 'etcd/sessions' | 'apiserver/sessions' | 'scheduler' | 'cluster'

/** A recording: a .jsonl file, or for `cluster` a folder of them. */
export interface Recording {
  kind: RecordingKind
  /** Such as `etcd/sessions/01-ranges.jsonl`. */
  name: string
  /** The file or directory name without its extension. */
  title: string
  path: string
}

/** A line of a recording. `k` is its kind. */
export interface RecordedLine {
  k: string
}

/** The project's recordings, unless the RECORDINGS environment variable names another directory. */
export const recordingsRoot =
  process.env.RECORDINGS ?? fileURLToPath(new URL('../fixtures/recordings', import.meta.url))

/** Lists the recordings of a kind by name. Returns none if the directory doesn't exist. */
export function listRecordings(kind: RecordingKind): Recording[] {
  const folder = join(recordingsRoot, kind)
  if (!existsSync(folder)) return []
  return readdirSync(folder)
    .sort()
    .flatMap(entry => {
      const path = join(folder, entry)
      const isRecording = kind === 'cluster' ? statSync(path).isDirectory() : entry.endsWith('.jsonl')
      return isRecording ? [{ kind, name: relative(recordingsRoot, path), title: basename(entry, '.jsonl'), path }] : []
    })
}

/** @throws Error if the file is empty or a line isn't JSON */
export function readJsonLines<T = unknown>(path: string): T[] {
  const lines = readFileSync(path, 'utf8')
    .split('\n')
    .filter(line => line.trim() !== '')
  if (lines.length === 0) throw new Error(`${path} has no line`)
  return lines.map((line, index) => {
    try {
      return JSON.parse(line) as T
    } catch {
      throw new Error(`${path}:${index + 1} is not JSON`)
    }
  })
}

/** The lines of a session. @throws Error on a line whose `k` is none of `kinds` */
export function readSessionLines<T extends RecordedLine>(recording: Recording, kinds: readonly T['k'][]): T[] {
  const lines = readJsonLines<T>(recording.path)
  lines.forEach((line, index) => {
    if (!kinds.includes(line.k))
      throw new Error(`${recording.name}:${index + 1}: a line of an unknown kind, ${JSON.stringify(line.k)}`)
  })
  return lines
}

/**
 * Defines one test per recording. `run` returns how many cases it checked, and zero fails the test. Prints the total at
 * the end, and reports a kind without recordings as skipped.
 */
export function describeRecordings(kind: RecordingKind, run: (recording: Recording) => number | Promise<number>): void {
  const recordings = listRecordings(kind)
  describe(`recordings of ${kind}`, () => {
    if (recordings.length === 0) {
      console.log(`recordings: ${kind} skipped: none in ${recordingsRoot}`)
      it.skip(`${kind} (needs recordings in ${recordingsRoot})`, () => {})
      return
    }
    let cases = 0
    for (const recording of recordings) {
      it(recording.name, async () => {
        const checked = await run(recording)
        expect(checked, `${recording.name} has no case`).toBeGreaterThan(0)
        cases += checked
      })
    }
    afterAll(() => console.log(`recordings: ${kind}: ${cases} cases in ${recordings.length} files`))
  })
}
