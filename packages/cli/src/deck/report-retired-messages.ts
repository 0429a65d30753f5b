import type { Problem } from '../log/format-problems.ts'
import { readFileSync } from 'node:fs'
import { isMap, isScalar, LineCounter, parseDocument } from 'yaml'
import { toDisplayPath } from '#base/paths'
import { findRewordedRetiredMessages, RETIRED_MESSAGES_FILE } from '#client/catalogs'
import content from '#extension/content'

/** A file with more of them, such as a translation, gets one notice for all. */
const MAX_NOTICES_PER_FILE = 5

/** Maps each dotted key of a catalogue to its line. */
function readKeyLines(path: string): Map<string, number> {
  const lineCounter = new LineCounter()
  const lines = new Map<string, number>()

  function addKeys(node: unknown, prefix: string): void {
    if (!isMap(node)) return

    for (const { key, value } of node.items) {
      if (!isScalar(key) || !key.range) continue

      lines.set(`${prefix}${key.value}`, lineCounter.linePos(key.range[0]).line)
      addKeys(value, `${prefix}${key.value}.`)
    }
  }

  addKeys(parseDocument(readFileSync(path, 'utf8'), { lineCounter }).contents, '')
  return lines
}

function reportFile(path: string, keys: string[]): Problem[] {
  const lines = readKeyLines(path)
  const file = toDisplayPath(path)

  function createNotice(key: string, message: string): Problem {
    return { severity: 'notice', code: 'legacy-format', file, line: lines.get(key), message }
  }

  if (keys.length <= MAX_NOTICES_PER_FILE) {
    return keys.map(key =>
      createNotice(key, `Podium no longer shows ${key}. Move your wording to a current message, or delete it`),
    )
  }

  const [first = '', ...others] = keys
  const summary = `Podium no longer shows ${first} and ${others.length} more of your messages`
  return [
    createNotice(first, `${summary}. Delete the keys listed in ${content.defaultLocales}/${RETIRED_MESSAGES_FILE}`),
  ]
}

/** Reports the user's wordings, in the catalogues of a deck's language, that no longer appear. */
export function reportRetiredMessages(language: string): Problem[] {
  return findRewordedRetiredMessages(language).flatMap(({ path, keys }) => reportFile(path, keys))
}
