import { getTextBelow } from './lines.ts'

const RE_FENCE = /^[ \t]*(`{3,}|~{3,})/
const RE_OPENING = /^([ \t]*)<([A-Z][\w.]*)(?:\s[^<>\n]*)?(?<!\/)>[ \t]*$/
/** Detects components with indented content. */
export const RE_INDENTED_COMPONENT: RegExp = /^[ \t]*<[A-Z][^<>\n]*>[ \t]*\n[ \t]+\S/m

/**
 * Outdents a component's content to the level of its tag. Indentation is insignificant in MDX, but creates code blocks
 * in Markdown.
 */
export function outdentComponentContent(text: string): string {
  const lines = text.split('\n')
  const remainingClosings = new Map<string, number>()
  lines.forEach(line => countClosing(line, remainingClosings, 1))
  const open: { name: string; strip: number }[] = []
  let strip = 0
  let fence = ''
  return lines
    .map((line, at) => {
      countClosing(line, remainingClosings, -1)
      const closed = open.at(-1)
      if (fence === '' && closed && line.trim() === `</${closed.name}>`) {
        open.pop()
        strip -= closed.strip
        return outdent(line, strip)
      }
      const marker = RE_FENCE.exec(line)?.[1]
      if (marker !== undefined) fence = fence === '' ? marker : line.trim() === fence ? '' : fence
      const [, indent = '', name] = fence === '' ? (RE_OPENING.exec(line) ?? []) : []
      const moved = outdent(line, strip)
      if (name !== undefined && (remainingClosings.get(name) ?? 0) > 0) {
        const next = getTextBelow(lines, at, 9)
        const extraIndent = Math.max(0, /^[ \t]*/.exec(next)![0].length - indent.length)
        open.push({ name, strip: extraIndent })
        strip += extraIndent
      }
      return moved
    })
    .join('\n')
}

function countClosing(line: string, remainingClosings: Map<string, number>, delta: number): void {
  const name = /^[ \t]*<\/([A-Z][\w.]*)>[ \t]*$/.exec(line)?.[1]
  if (name !== undefined) remainingClosings.set(name, (remainingClosings.get(name) ?? 0) + delta)
}

function outdent(line: string, strip: number): string {
  return strip === 0 ? line : line.slice(Math.min(strip, /^[ \t]*/.exec(line)![0].length))
}
