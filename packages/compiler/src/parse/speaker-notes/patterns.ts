/** Class and container names of speaker notes. The singular `note` is a public admonition. */
const CONTAINER_NAMES = [
  'notes',
  '(?:speaker|presenter|presentation)-?notes',
  'notes?-(?:speaker|presenter|orateur|oratrice)',
  'notes?-(?:du-)?pr[ée]sentat(?:eur|rice)',
]

export const NOTES_NAME_PATTERN = `(?:${CONTAINER_NAMES.join('|')})`

const RE_NAME = new RegExp(`^${NOTES_NAME_PATTERN}$`, 'i')

export function isNotesName(name: string): boolean {
  return RE_NAME.test(name)
}

const RE_CLASS = /\sclass(?:Name)?\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i

/** Whether attributes contain a notes class: ` class="notes small"`. */
export function hasNotesClass(attributes: string): boolean {
  const [, double, single, bare] = RE_CLASS.exec(attributes) ?? []
  return (double ?? single ?? bare ?? '').split(/\s+/).some(isNotesName)
}

/** Phrases that always introduce speaker notes, even outside a deck. */
const SPEAKER_PHRASES = [
  "(?:speaker|presenter)(?:['’]s)? notes?",
  "notes? (?:de|pour) l['’]orat(?:eur|rice)",
  'notes? (?:du présentateur|de la présentatrice)',
]
const SPEAKER_PHRASE = `(?:${SPEAKER_PHRASES.join('|')})`
/** "Speaker notes:", perhaps as a heading or in bold. */
export const RE_SPEAKER_LINE = new RegExp(
  `^[ \\t]*(?:#{1,6}[ \\t]+)?(?:${SPEAKER_PHRASE}\\s?:|(\\*\\*|__)${SPEAKER_PHRASE}(?:\\s?:\\1|\\1\\s?:))[ \\t]*`,
  'i',
)
/** reveal.js's "Note:", also with a French space before the colon, or as the heading that slide converters write. */
export const RE_NOTE_LINE = /^[ \t]*(?:#{1,6}[ \t]+)?notes?\s?:[ \t]*/i
