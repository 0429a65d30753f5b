/**
 * The font that the author named in the front matter, if this machine doesn't have it:
 * browsers put another in its place and say nothing.
 * A font that isn't there leaves a text as wide as whatever stands behind it in the list. Runs in a page, also as text:
 * it uses nothing from outside.
 */
export function missingFont(): string | undefined {
  const name = getComputedStyle(document.documentElement)
    .getPropertyValue('--own-font')
    .trim()
    .replace(/^['"]|['"]$/g, '')
  const pen = document.createElement('canvas').getContext('2d')
  if (!name || !pen)
    return undefined
  const widthIn = (fonts: string) => {
    pen.font = `72px ${fonts}`
    return pen.measureText('Hamburgefonstiv 0123').width
  }
  return ['monospace', 'serif'].every(other => widthIn(`"${name}", ${other}`) === widthIn(other)) ? name : undefined
}

/** What to do about it, in one line. */
export function missingFontAdvice(name: string): string {
  return `front matter: this machine has no font ${name}; install it, or name its file beside the article`
}
