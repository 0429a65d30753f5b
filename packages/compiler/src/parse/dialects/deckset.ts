import type { BlockContext, Dialect } from './dialect.ts'

/** A slide command: `[.column]`, `[.background-color: #fff]`. */
const RE_SETTING = /^[ \t]*\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$/i
const RE_FIT = /^(#{1,6}[ \t]+)\[fit\][ \t]*/i

/** Strips Deckset's layout commands. */
function convertDeckset(text: string, { isCode }: BlockContext): string {
  const stripCommands = (line: string) => (RE_SETTING.test(line) ? '' : line.replace(RE_FIT, '$1'))
  return text
    .split('\n')
    .map((line, at) => (isCode(at) ? line : stripCommands(line)))
    .join('\n')
}

/** Deckset slides. Their speaker notes are handled in `speaker-notes/`, and their images in `tree-passes/`. */
export const deckset: Dialect = {
  name: 'deckset',
  selectors: { markup: [new RegExp(RE_SETTING, 'im'), new RegExp(RE_FIT, 'im')] },
  blocks: [{ rewrite: convertDeckset }],
}
