/** A key at the left margin, and what stands behind it. */
const RE_FIELD = /^([\w-]+(?: [\w-]+)*:[ \t]+)(\S.*)$/
/** What YAML takes for more than a text: a colon before a space, or a sign that opens something else. */
const RE_MORE = /:(?:\s|$)|^[@`%*&!]|^\{[{%]|^\[[^\]]*\][ \t]*[^\s#]/

/** Front matter whose texts stand between quotes where YAML asks for them, and people who write a title don't. */
export function quotedTexts(raw: string): { raw: string, lines: number[] } {
  const lines: number[] = []
  const quoted = raw.split('\n').map((given, at) => {
    const line = given.replace(/^\t+/, tabs => '  '.repeat(tabs.length))
    const [, key = '', value = ''] = RE_FIELD.exec(line) ?? []
    const text = textOf(value.trim())
    if (text === undefined)
      return line
    lines.push(at)
    return key + JSON.stringify(text)
  })
  return { raw: quoted.join('\n'), lines }
}

/** The text that is meant, where YAML reads another or none. */
function textOf(value: string): string | undefined {
  const quote = /^["']/.exec(value)?.[0]
  if (quote === undefined)
    return RE_MORE.test(value) ? value : undefined
  const inner = value.slice(1, -1)
  const isWhole = quote === '"' ? /^(?:[^"\\]|\\.)*$/.test(inner) : !/'/.test(inner.replaceAll('\'\'', ''))
  return value.length > 1 && value.endsWith(quote) && !isWhole ? inner : undefined
}
