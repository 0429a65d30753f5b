import type { FlatList, Item } from './items.ts'
import { toPlainText } from '../../model/nodes.ts'
import { readBoldItems, readNamedItems } from './items.ts'

/** Three digits after a dot are thousands in many languages. */
const RE_VERSION = /^v\d+(?:\.(?:\d+|x))*$|^\d+(?:\.(?:\d\d?|x))+$/i
const RE_DECIMAL = /^\d+\.\d+$/
const RE_LOWER_CASE = /^\p{Ll}/u

function isNextVersion(previous: string, next: string): boolean {
  const [major = 0, minor = 0] = previous.split('.').map(Number)
  const [nextMajor = 0, nextMinor = 0] = next.split('.').map(Number)
  return nextMajor === major ? nextMinor > minor : nextMajor > major && nextMinor === 0
}

/** A measurement's text continues it, as in "**0.95** recall". A version's text starts a sentence. */
function startsSentence({ text }: Item): boolean {
  return !RE_LOWER_CASE.test(toPlainText(text))
}

/** Whether a list's names are versions. Decimals count only if they follow each other as releases do. */
export function isVersionList(flat: FlatList): boolean {
  const named = readNamedItems(flat)
  const names = (named ?? readBoldItems(flat))?.map(({ name }) => toPlainText(name))
  if (!names?.every(name => RE_VERSION.test(name))) return false
  if (!names.every(name => RE_DECIMAL.test(name))) return true

  const isSequence = names.length > 1 && names.slice(1).every((name, index) => isNextVersion(names[index]!, name))
  return isSequence && named !== undefined && named.every(startsSentence)
}
