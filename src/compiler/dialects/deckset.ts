import type { Dialect } from './dialect.ts'
/** A line that sets a slide or a part of it: `[.column]`, `[.background-color: #fff]`. */
const RE_SETTING = /^[ \t]*\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$/i
/** How a picture stands on its slide, where others have its words. */
const MODIFIER
  = '(?:left|right|fit|fill|inline|original|filtered|hide|\\d+%|corner-radius\\(\\d+\\)|autoplay|loop|mute)'
const RE_PICTURE = new RegExp(`!\\[${MODIFIER}(?:[ ,]+${MODIFIER})*\\](?=\\()`, 'gi')
const RE_FIT = /^(#{1,6}[ \t]+)\[fit\][ \t]*/i

/** Whether a text may have slides for Deckset. Their notes are in `speaker/`. */
const RE_DECKSET = new RegExp(`^[ \\t]*\\[\\.[a-z]|^#{1,6}[ \\t]+\\[fit\\]|${RE_PICTURE.source}`, 'im')

/**
 * Slides for Deckset as an article: nothing is left of what only sets the page.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
function fromDeckset(text: string, isCode: (line: number) => boolean): string {
  const bare = (line: string) => RE_SETTING.test(line) ? '' : line.replace(RE_FIT, '$1').replace(RE_PICTURE, '![]')
  return text.split('\n').map((line, at) => isCode(at) ? line : bare(line)).join('\n')
}

/** Slides for Deckset. */
export const deckset: Dialect = {
  blocks: [{ sign: RE_DECKSET, rewrite: fromDeckset }],
}
