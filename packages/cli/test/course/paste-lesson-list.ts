import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listLessons } from '../../src/course/list-lessons.ts'

/** Pastes the list that the error for a folder without one prints, as its author would. */
export async function pasteLessonList(folder: string): Promise<void> {
  const error = await listLessons([folder]).then(
    () => undefined,
    (thrown: Error) => thrown,
  )
  const list = /^lessons:\n.+/ms.exec(error?.message ?? '')?.[0]
  if (!list) return

  const index = join(folder, 'index.md')
  const text = existsSync(index) ? readFileSync(index, 'utf8') : ''
  const end = text.lastIndexOf('\n---')
  writeFileSync(index, end < 0 ? `---\n${list}\n---\n${text}` : `${text.slice(0, end + 1)}${list}${text.slice(end)}`)
}
