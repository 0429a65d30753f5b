/** What boxes of notes are called: by a class, or by their own name. A `note` is a box for readers. */
const boxes = [
  'notes',
  '(?:speaker|presenter|presentation)-?notes',
  'notes?-(?:speaker|presenter|orateur|oratrice)',
  'notes?-(?:du-)?pr[ée]sentat(?:eur|rice)',
]

/** Such a name, to be put into longer patterns. */
export const NAME = `(?:${boxes.join('|')})`

const RE_NAME = new RegExp(`^${NAME}$`, 'i')

/** Whether a box of this name or class is for the speaker. */
export function isForSpeaker(name: string): boolean {
  return RE_NAME.test(name)
}

const RE_CLASS = /\sclass(?:Name)?\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/i

/** Whether one of the classes that attributes give is that of notes: ` class="notes small"`. */
export function hasClassOfNotes(attributes: string): boolean {
  const [, double, single, bare] = RE_CLASS.exec(attributes) ?? []
  return (double ?? single ?? bare ?? '').split(/\s+/).some(isForSpeaker)
}

/** What means the speaker wherever it stands. */
const phrases = [
  '(?:speaker|presenter)(?:[\'’]s)? notes?',
  'notes? (?:de|pour) l[\'’]orat(?:eur|rice)',
  'notes? (?:du présentateur|de la présentatrice)',
]
const phrase = `(?:${phrases.join('|')})`
/** "Speaker notes:", perhaps as a heading or in bold. */
export const RE_SPEAKER_LINE = new RegExp(
  `^[ \\t]*(?:#{1,6}[ \\t]+)?(?:${phrase}\\s?:|(\\*\\*|__)${phrase}(?:\\s?:\\1|\\1\\s?:))[ \\t]*`,
  'i',
)
/**
 * "Note:" as reveal.js has it, with French's space before the colon, and as the heading that converters of slides
 * write.
 */
export const RE_NOTE_LINE = /^[ \t]*(?:#{1,6}[ \t]+)?notes?\s?:[ \t]*/i
