// eslint-disable-next-line no-control-regex
const RE_ANSI_ESCAPE = /\u001B\[[\d;]*[a-z]/gi

/** Removes byte order marks, carriage returns, ANSI colours and NUL characters, and normalizes to NFC. */
export function normalizeSource(text: string): string {
  return text
    .toWellFormed()
    .normalize('NFC')
    .replace(/^\uFEFF+/, '')
    .replace(/\r\n?/g, '\n')
    .replace(RE_ANSI_ESCAPE, '')
    .replace(/\0/g, '')
}
