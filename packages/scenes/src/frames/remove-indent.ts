const RE_INDENT = /^ *(?=\S)/gm

/** Removes the indentation that a template literal gives its lines. YAML's `---` must start a line. */
export function removeIndent(text: string): string {
  const width = (text.match(RE_INDENT) ?? []).reduce((min, { length }) => Math.min(min, length), text.length)
  return text.replace(new RegExp(`^ {0,${width}}`, 'gm'), '')
}
