import type { BlockContext, Dialect } from './dialect.ts'
/** A slide command: `[.column]`, `[.background-color: #fff]`. */
const RE_SETTING = /^[ \t]*\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$/i
const RE_FIT = /^(#{1,6}[ \t]+)\[fit\][ \t]*/i

/** Detects Deckset syntax. Its speaker notes are handled in `speaker-notes/`, and its images in `tree-passes/`. */
const RE_DECKSET = /^[ \t]*\[\.[a-z]|^#{1,6}[ \t]+\[fit\]/im

/** Strips Deckset's layout commands. */
function convertDeckset(text: string, { isCode }: BlockContext): string {
  const stripCommands = (line: string) => (RE_SETTING.test(line) ? '' : line.replace(RE_FIT, '$1'))
  return text
    .split('\n')
    .map((line, at) => (isCode(at) ? line : stripCommands(line)))
    .join('\n')
}

/** Deckset slides. */
export const deckset: Dialect = {
  blocks: [{ detect: RE_DECKSET, rewrite: convertDeckset }],
}
