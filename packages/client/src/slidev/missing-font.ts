/**
 * Returns the font named in the front matter if it isn't installed, since browsers substitute it silently. A missing
 * font measures the same as its fallback. Must be self-contained: it is also evaluated in a page as source text.
 */
export function findMissingFont(): string | undefined {
  const name = getComputedStyle(document.documentElement)
    .getPropertyValue('--own-font')
    .trim()
    .replace(/^['"]|['"]$/g, '')
  const context = document.createElement('canvas').getContext('2d')
  if (!name || !context) return undefined
  const measureWidth = (fonts: string) => {
    context.font = `72px ${fonts}`
    return context.measureText('Hamburgefonstiv 0123').width
  }
  return ['monospace', 'serif'].every(fallback => measureWidth(`"${name}", ${fallback}`) === measureWidth(fallback))
    ? name
    : undefined
}

export function formatMissingFontWarning(name: string): string {
  return `front matter: font ${name} is not installed. Install it, or use a font file next to the article`
}
