/** A top-level key and its value. */
const RE_FIELD = /^([\w-]+(?: [\w-]+)*:[ \t]+)(\S.*)$/
/** YAML syntax inside a value: a colon before a space, or a leading indicator character. */
const RE_NEEDS_QUOTES = /:(?:\s|$)|^[@`%*&!]|^\{[{%]|^\[[^\]]*\][ \t]*[^\s#]/

/** Adds the quotes that YAML requires and authors often omit. Also returns the changed lines. */
export function quoteValues(raw: string): { raw: string; lines: number[] } {
  const lines: number[] = []
  const quoted = raw.split('\n').map((rawLine, at) => {
    const line = rawLine.replace(/^\t+/, tabs => '  '.repeat(tabs.length))
    const [, key = '', value = ''] = RE_FIELD.exec(line) ?? []
    const text = getIntendedString(value.trim())
    if (text === undefined) return line
    lines.push(at)
    return key + JSON.stringify(text)
  })
  return { raw: quoted.join('\n'), lines }
}

/** Returns the intended string if YAML would misread or reject the value. */
function getIntendedString(value: string): string | undefined {
  const quote = /^["']/.exec(value)?.[0]
  if (quote === undefined) return RE_NEEDS_QUOTES.test(value) ? value : undefined
  const inner = value.slice(1, -1)
  const isWhole = quote === '"' ? /^(?:[^"\\]|\\.)*$/.test(inner) : !/'/.test(inner.replaceAll("''", ''))
  return value.length > 1 && value.endsWith(quote) && !isWhole ? inner : undefined
}
