import type { Dialect } from './dialect.ts'

/** Callouts in Docsify (`!> Mind this`) and Terraform's docs (`-> **Note:** …`). */
const RE_ARROW = /^(?:!>|\?>|->|~>)[ \t]+(?=\S)/

/** Docsify callouts. */
export const docsify: Dialect = {
  line({ line, lines, at }) {
    const arrow = RE_ARROW.exec(line)
    return arrow && (lines[at - 1] ?? '').trim() === '' ? line.slice(arrow[0].length) : undefined
  },
}
