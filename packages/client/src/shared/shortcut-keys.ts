/**
 * Returns an event's key. A letter of another script, such as Cyrillic, becomes the US key at its position. Latin
 * layouts such as AZERTY and Dvorak keep their own keys. Must be self-contained: it is inlined in exported HTML.
 */
export function getLatinKey({ key, code, shiftKey }: KeyboardEvent): string {
  if (!/^(?!\p{Script=Latin})[\p{L}\p{M}]/u.test(key)) return key
  // A clicker's blank button sends this position.
  if (code === 'Period') return '.'
  if (!code.startsWith('Key')) return key

  const letter = code.slice('Key'.length)
  return shiftKey ? letter : letter.toLowerCase()
}

/** Returns the key that shortcuts go by, or an empty string with Ctrl, Cmd or Alt, which belong to the browser. */
export function getShortcutKey(event: KeyboardEvent): string {
  return event.ctrlKey || event.metaKey || event.altKey ? '' : getLatinKey(event)
}
