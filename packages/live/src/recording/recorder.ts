/** Records a watched cluster. Each change is appended immediately, so nothing is lost if the process is killed. */
import type { Unstructured } from '#cluster/apiserver'
import type { AttributedChange } from '../attribution/writer-tracker.ts'
import { appendFileSync, writeFileSync } from 'node:fs'
import { UserError } from '#base/errors'
import { collectDisclosedNames, formatDisclosedNames } from './disclosed-names.ts'
import { createLineWriter, formatRecording } from './file-format.ts'

/**
 * @param file must not exist yet
 * @param home the watched namespace
 * @param report receives a summary of the names in the file before it is written
 */
export function createRecorder(file: string, home: string, report: (line: string) => void) {
  const write = createLineWriter()
  /** Objects by resource and UID, used to detect deletions on a relist. */
  const known = new Map<string, Map<string, Unstructured>>()
  let began: number | undefined
  function append(type: AttributedChange['type'], object: Unstructured, at: number, by?: string): void {
    const line =
      began === undefined
        ? undefined
        : write({ at: Math.max(0, at - began), type, ...(by !== undefined && { by }), object })
    if (line) appendFileSync(file, `${line}\n`)
  }
  return {
    /** Records a full list. Changes missed while disconnected have no writer. */
    list(resource: string, objects: readonly Unstructured[]): void {
      const now = new Map(objects.map(object => [String(object.metadata.uid), object]))
      known.get(resource)?.forEach((object, uid) => now.has(uid) || append('DELETED', object, performance.now()))
      now.forEach(object => append('ADDED', object, performance.now()))
      known.set(resource, now)
    },
    /**
     * Creates the file once all readable resources are listed.
     * @throws Error if the file can't be written; an existing file is never overwritten
     */
    ready(): void {
      if (began !== undefined) return
      began = performance.now()
      const objects = [...known.values()].flatMap(each => [...each.values()])
      report(
        `Recording to ${file}. Anyone with the file can read these names: ${formatDisclosedNames(collectDisclosedNames(objects))}`,
      )
      const head = {
        story: 1,
        began: new Date(performance.timeOrigin + began).toISOString(),
        home,
        who: 'concluded',
      } as const
      try {
        writeFileSync(
          file,
          formatRecording(
            head,
            objects.map(object => write({ type: 'ADDED', object })),
          ),
          { flag: 'wx' },
        )
      } catch (error) {
        const reason =
          (error as NodeJS.ErrnoException).code === 'EEXIST'
            ? 'the file already exists. Choose another name'
            : (error as Error).message
        throw new UserError(`--record ${file}: ${reason}`, { cause: error })
      }
    },
    /** `at` is a `performance.now()` timestamp. */
    record({ type, resource, object, by }: AttributedChange, at: number): void {
      const all = known.get(resource)
      if (type === 'DELETED') all?.delete(object.metadata.uid)
      else if (resource !== 'events') all?.set(object.metadata.uid, object)
      append(type, object, at, by)
    },
  }
}
