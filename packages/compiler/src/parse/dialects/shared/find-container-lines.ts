import type { CodeLineTest } from '../../scanner/find-code.ts'

const RE_COLONS = /^[ \t>]*(:{3,})(?!:)(.*)$/
const RE_ELEMENT = /^[ \t]*<(\/?)(details|aside)\b[^<>]*>/i
/** A longer container is a page section and not an admonition. */
export const MAX_CONTAINER_LINES = 80

/** Returns the zero-based lines inside `:::` containers, `<details>` and `<aside>`. Ignores unclosed containers. */
export function findContainerLines(lines: string[], isCode: CodeLineTest): Set<number> {
  const open: number[] = []
  const contained = new Set<number>()
  const close = (end: number) => {
    const start = open.pop()
    if (start === undefined || end - start > MAX_CONTAINER_LINES) return
    for (let i = start + 1; i < end; i++) contained.add(i)
  }
  lines.forEach((line, i) => {
    const [, , info] = RE_COLONS.exec(line) ?? []
    const [, slash, element] = RE_ELEMENT.exec(line) ?? []
    if ((info === undefined && element === undefined) || isCode(i)) return
    if (element === undefined ? info!.replace(/:+$/, '').trim() === '' : slash === '/') close(i)
    else if (element === undefined || !line.includes(`</${element}`)) open.push(i)
  })
  return contained
}
