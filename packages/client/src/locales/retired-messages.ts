import type { Language } from './translate.ts'
import { basename } from 'node:path'
import { hashContent } from '#base/cache'
import { listCatalogFiles, listFileNames, listMessages, readRetiredMessages, readYaml } from './read.ts'

export interface RewordedMessages {
  /** The catalogue's absolute path. */
  path: string
  /** Dotted, in the file's order. */
  keys: string[]
}

const HASH_LENGTH = 8

export function hashWording(message: string): string {
  return hashContent(message).slice(0, HASH_LENGTH)
}

/** Finds the messages that Podium no longer shows, and that the user has reworded or translated. */
export function findRewordedRetiredMessages(language: Language): RewordedMessages[] {
  const retired = readRetiredMessages()
  const fileNames = listFileNames(language)

  function isReworded([key, message]: [string, string]): boolean {
    return retired.get(key)?.includes(hashWording(message)) === false
  }

  return listCatalogFiles()
    .filter(path => fileNames.includes(basename(path)))
    .map(path => {
      const reworded = listMessages(readYaml(path)).filter(isReworded)
      return { path, keys: reworded.map(([key]) => key) }
    })
    .filter(({ keys }) => keys.length > 0)
}
