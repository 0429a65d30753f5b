import type { BlockContext, Dialect } from './dialect.ts'
/** A slide command: `[.column]`, `[.background-color: #fff]`. */
const RE_SETTING = /^[ \t]*\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$/i
/** Image modifiers, which Deckset puts in place of alt text. */
const MODIFIER =
  '(?:left|right|fit|fill|inline|original|filtered|hide|\\d+%|corner-radius\\(\\d+\\)|autoplay|loop|mute)'
const RE_IMAGE = new RegExp(`!\\[${MODIFIER}(?:[ ,]+${MODIFIER})*\\](?=\\()`, 'gi')
const RE_FIT = /^(#{1,6}[ \t]+)\[fit\][ \t]*/i

/** Detects Deckset syntax. Its speaker notes are handled in `speaker-notes/`. */
const RE_DECKSET = new RegExp(`^[ \\t]*\\[\\.[a-z]|^#{1,6}[ \\t]+\\[fit\\]|${RE_IMAGE.source}`, 'im')

/** Strips Deckset's layout commands. */
function convertDeckset(text: string, { isCode }: BlockContext): string {
  const stripCommands = (line: string) =>
    RE_SETTING.test(line) ? '' : line.replace(RE_FIT, '$1').replace(RE_IMAGE, '![]')
  return text
    .split('\n')
    .map((line, at) => (isCode(at) ? line : stripCommands(line)))
    .join('\n')
}

/** Deckset slides. */
export const deckset: Dialect = {
  blocks: [{ detect: RE_DECKSET, rewrite: convertDeckset }],
}
