import type { Dialect, LineAt } from './dialect.ts'
import { isInHeading } from './dialect.ts'
import { SIDE, side, SIDES_END, titleLine } from './parts/sides.ts'

/** `!!! note "Title"` and `=== "Tab"`, as MkDocs writes it: what is indented below belongs to it. */
const RE_INDENTED = /^([ \t]*)(!!!|\?\?\?\+?|===[!+]?)(?![=!?])(.*)$/
/** `/// note | Title`, as newer MkDocs has it. */
const RE_SLASHES = /^[ \t]*\/{3,}[ \t]*(?:([\w-]+)[ \t]*(?:\|(.*))?)?$/
/** A deck has an overview. */
const RE_CONTENTS = /^[ \t]*(?:\[\[?toc\]?\]|\{\{?toc\}?\}|\[\[_toc_\]\]|\{:toc\})[ \t]*$/i
/** What a box is called, between quotes. */
const RE_QUOTED = /^[\p{L}\p{N}\s_-]*["“„«](.*)["”“»]$/u

/** What MkDocs and the extensions of Python-Markdown add: boxes and tabs, keys, icons, abbreviations. */
export const mkdocs: Dialect = {
  line: line => indentedBox(line) ?? slashes(line) ?? (RE_CONTENTS.test(line.line) ? '' : undefined),
  marks: [
    { find: /(?<!\S)\^\^(?=[^\s^])([^^\n]+)(?<=\S)\^\^(?!\^)/g, by: ({ match }) => match[1] },
    {
      find: /(?<![+\w])\+\+([a-z0-9"-]+(?:\+[a-z0-9"-]+)*)\+\+(?![+\w])/g,
      by: ({ match }) =>
        match[1]!
          .split('+')
          .map(key => key.replace(/"/g, '').replace(/^./, first => first.toUpperCase()))
          .join('+'),
    },
    { find: /:(?:material|octicons|fontawesome|simple)-[\w-]+:/g, by: () => '' },
    // What an abbreviation stands for is said in the notes.
    { find: /^\*\[([^\]\n]+)\]:[ \t]*/gm, by: ({ match }) => `[^${match[1]!.trim().replace(/\s+/g, '-')}]: ` },
    // The sign that leads to a heading itself.
    { find: /\[[¶#§🔗]\]\(#[^()\n]*\)(?=[ \t]*$)/gmu, by: found => isInHeading(found) ? '' : undefined },
  ],
}

function indentedBox({ line, lines, at, moved }: LineAt): string | undefined {
  const [, margin = '', sign = '', given = ''] = RE_INDENTED.exec(line) ?? []
  const quoted = RE_QUOTED.exec(given.trim())?.[1]?.trim()
  const isBox = quoted !== undefined || (/^[!?]/.test(sign) && /^ ?[\p{L}\p{N}][\p{L}\p{N} _-]*$/u.test(given))
  if (!isBox)
    return undefined
  const end = outdent(lines, at + 1, margin, moved)
  if (!sign.startsWith('='))
    return quoted ? `${margin}${titleLine(quoted, lines[at + 1])}` : ''
  // The blank line below the last tab says that it was the last.
  if (lines[end - 1] === '' && !/^[ \t]*===/.test(lines[end] ?? ''))
    lines[end - 1] = `${margin}${SIDES_END}`
  return `${margin}${side(quoted ?? '')}`
}

function slashes({ line, lines, at }: LineAt): string | undefined {
  const found = RE_SLASHES.exec(line)
  if (!found)
    return undefined
  // What stands further in right below says how the box looks.
  for (let i = at + 1; /^ {4}[\w-]+:(?: |$)/.test(lines[i] ?? ''); i++)
    lines[i] = ''
  const [, name, title = ''] = found
  if (name === 'tab')
    return side(title)
  if (title.trim())
    return titleLine(title, lines[at + 1])
  return name === undefined && isLastSlash(lines, at) ? SIDES_END : ''
}

/** Whether a line `///` ends the last of several tabs: no other one follows. */
function isLastSlash(lines: string[], i: number): boolean {
  const next = lines.slice(i + 1, i + 6).find(line => line.trim() !== '') ?? ''
  return (
    !/^[ \t]*\/{3,}[ \t]*tab\b/.test(next) && lines.slice(Math.max(0, i - 60), i).some(above => above.includes(SIDE))
  )
}

/** Brings what is indented below a box to the box's own margin. @returns the first line after it */
function outdent(lines: string[], from: number, margin: string, moved: Set<number>): number {
  const inner = `${margin}    `
  let i = from
  for (; i < lines.length; i++) {
    const line = lines[i]!.replace(/\t/g, '    ')
    if (line.trim() !== '' && !line.startsWith(inner))
      break
    lines[i] = line.trim() === '' ? '' : margin + line.slice(inner.length)
    moved.add(i)
  }
  return i
}
