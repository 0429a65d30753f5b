import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'

/** Sixteen letters and digits that stand for a text. */
export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16)

/** What files said when they were last read: each scene asks for the same four hundred. */
const read = new Map<string, { stamp: string, hash: string }>()

function stateOfFile(file: string): string {
  const stats = statSync(file, { bigint: true, throwIfNoEntry: false })
  if (!stats?.isFile())
    return ''
  const stamp = `${stats.ctimeNs} ${stats.size}`
  if (read.get(file)?.stamp !== stamp)
    read.set(file, { stamp, hash: hashOf(readFileSync(file, 'utf8')) })
  return read.get(file)!.hash
}

/** A hash of what some files say; one that isn't there says nothing. */
export const stateOf = (files: string[]): string => hashOf(files.map(stateOfFile).join())
