const RE_FENCE = /^[ \t]*(`{3,}|~{3,})/
const RE_OPENING = /^([ \t]*)<([A-Z][\w.]*)(?:\s[^<>\n]*)?(?<!\/)>[ \t]*$/
/** Whether a text may have components whose words stand further in than their tags. */
export const RE_INDENTED: RegExp = /^[ \t]*<[A-Z][^<>\n]*>[ \t]*\n[ \t]+\S/m

/**
 * Brings what stands further in than its component's tag to the tag's own margin:
 * in MDX a margin says nothing, in Markdown it makes code.
 * @param text Markdown
 */
export function fromIndentedComponents(text: string): string {
  const lines = text.split('\n')
  const left = new Map<string, number>()
  lines.forEach(line => countClosing(line, left, 1))
  const open: { name: string, strip: number }[] = []
  let strip = 0
  let fence = ''
  return lines.map((line, at) => {
    countClosing(line, left, -1)
    const closed = open.at(-1)
    if (fence === '' && closed && line.trim() === `</${closed.name}>`) {
      open.pop()
      strip -= closed.strip
      return outdented(line, strip)
    }
    const mark = RE_FENCE.exec(line)?.[1]
    if (mark !== undefined)
      fence = fence === '' ? mark : line.trim() === fence ? '' : fence
    const [, margin = '', name] = fence === '' ? RE_OPENING.exec(line) ?? [] : []
    const moved = outdented(line, strip)
    if (name !== undefined && (left.get(name) ?? 0) > 0) {
      const next = lines.slice(at + 1, at + 10).find(below => below.trim() !== '') ?? ''
      const own = Math.max(0, /^[ \t]*/.exec(next)![0].length - margin.length)
      open.push({ name, strip: own })
      strip += own
    }
    return moved
  }).join('\n')
}

function countClosing(line: string, left: Map<string, number>, by: number): void {
  const name = /^[ \t]*<\/([A-Z][\w.]*)>[ \t]*$/.exec(line)?.[1]
  if (name !== undefined)
    left.set(name, (left.get(name) ?? 0) + by)
}

function outdented(line: string, strip: number): string {
  return strip === 0 ? line : line.slice(Math.min(strip, /^[ \t]*/.exec(line)![0].length))
}
