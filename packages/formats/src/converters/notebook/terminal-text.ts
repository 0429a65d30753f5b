/** Reduces what a program wrote to a terminal to the text that stayed visible. */

/* oxlint-disable no-control-regex */
/** The forms of ECMA-48. */
const ESCAPE_SEQUENCES = [
  // Colours and cursor movements.
  /\x1B\[[\x30-\x3F]*[\x20-\x2F]*[\x40-\x7E]/,
  // Links, window titles and images.
  /\x1B[\]PX^_][^\x07\x1B\n]*(?:\x07|\x1B\\)?/,
  // Character sets and saved cursors.
  /\x1B[\x20-\x2F]*[\x30-\x7E]/,
]
const RE_ESCAPE_SEQUENCE = new RegExp(ESCAPE_SEQUENCES.map(({ source }) => source).join('|'), 'g')
const RE_ERASE_LINE = /\x1B\[[02]?K/
/* oxlint-enable no-control-regex */

function applyBackspaces(text: string): string {
  const characters: string[] = []
  for (const character of text) {
    if (character === '\b') characters.pop()
    else characters.push(character)
  }
  return characters.join('')
}

function removeControlCodes(text: string): string {
  return applyBackspaces(text.replaceAll(RE_ESCAPE_SEQUENCE, ''))
}

/** A progress bar redraws its line after a carriage return. */
function renderLine(line: string): string {
  const versions = line.split('\r')
  const last = versions.findLast(version => removeControlCodes(version) !== '' || RE_ERASE_LINE.test(version))
  return removeControlCodes(last ?? '')
}

export function renderTerminalText(text: string): string {
  return text.split('\n').map(renderLine).join('\n')
}
