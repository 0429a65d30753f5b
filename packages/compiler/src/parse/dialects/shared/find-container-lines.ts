const RE_COLONS = /^[ \t>]*(:{3,})(?!:)(.*)$/
const RE_ELEMENT = /^[ \t]*<(\/?)(details|aside)\b[^<>]*>/i
/** A longer container is a page section and not an admonition. */
export const MAX_CONTAINER_LINES = 80

/** Whether a line closes the last pane: neither another pane nor a closing fence follows. */
export function isLastPane(lines: string[], i: number, opensPane: (line: string) => boolean): boolean {
  const next = lines.slice(i + 1, i + 6).find(line => line.trim() !== '') ?? ''
  return !opensPane(next) && !/^[ \t>]*:{3,}[ \t]*$/.test(next)
}

/** Returns the zero-based lines inside `:::` containers, `<details>` and `<aside>`. Ignores unclosed containers. */
export function findContainerLines(lines: string[], isCode: (line: number) => boolean): Set<number> {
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
