import { compile } from '../../src/compiler/compile.ts'
import { plainText } from '../../src/compiler/tree.ts'

function deckOf(markdown: string, files: Record<string, string> = {}) {
  return compile(`## A\n\n${markdown}`, {
    file: 'a.md',
    findImage: url => ({ url: `./images/${url}`, width: 640, height: 400 }),
    findText: address => files[address],
  })
}

/** All that a deck of one heading says, on its slides and in their notes. */
export function said(markdown: string, files?: Record<string, string>): string {
  return deckOf(markdown, files)
    .slides
    .slice(1, -1)
    .flatMap(({ body, slots, notes }) => [...body, ...slots.flatMap(({ nodes }) => nodes), ...notes])
    .map(block => plainText(block))
    .join(' / ')
}

/** The same deck as it is written. */
export function text(markdown: string, files?: Record<string, string>): string {
  return deckOf(markdown, files).text
}

/** What it warns of. */
export function warned(markdown: string, files?: Record<string, string>): string[] {
  return deckOf(markdown, files).warnings.map(({ message }) => message)
}
