// oxlint-disable-next-line no-control-regex
export const RE_CONTROL: RegExp = /[\u0000-\u0008\u000E-\u001F\u007F]/g

/** Replaces every character that is special in HTML, Markdown or Vue with a character reference. */
export function escapeSyntax(text: string): string {
  return text
    .replace(RE_CONTROL, char => (char === '\t' || char === '\n' ? char : ''))
    .replace(/[&<>"'`*_[\]{}\\$|~#@:.!+=-]/g, char => `&#${char.codePointAt(0)};`)
}
