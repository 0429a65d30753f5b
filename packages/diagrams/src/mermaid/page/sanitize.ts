/** Tags that load something or take input. Mermaid removes them from labels before it measures those. */
export const FORBIDDEN_TAGS = 'style img picture video audio source track form input button select textarea'.split(' ')
export const FORBIDDEN_ATTRIBUTES = ['src', 'srcset', 'poster', 'background']

const RE_EXTERNAL_URL = /(?:url\(\s*["']?(?!["'#\s])|image-set\()[^)]*\)?/gi
const RE_INLINE_IMAGE = /^data:image\/(?:png|jpeg|gif|webp)[;,]/

/** Removes links, scripts and everything that would make a request. */
export function sanitizeSvg(svg: SVGSVGElement): void {
  for (const link of svg.querySelectorAll('a')) {
    // A linked node's position is on the link.
    const group = document.createElementNS(link.namespaceURI, link instanceof SVGElement ? 'g' : 'span')
    if (link.hasAttribute('transform')) group.setAttribute('transform', link.getAttribute('transform')!)
    group.append(...link.childNodes)
    link.replaceWith(group)
  }
  for (const element of svg.querySelectorAll('script, iframe, img')) element.remove()
  for (const element of svg.querySelectorAll('*')) {
    for (const { name, value } of [...element.attributes]) {
      const isExternal = /href$/i.test(name) && !value.startsWith('#') && !RE_INLINE_IMAGE.test(value)
      if (isExternal || /^on/i.test(name) || (name === 'style' && value.includes('\\'))) element.removeAttribute(name)
      else if (value.search(RE_EXTERNAL_URL) >= 0) element.setAttribute(name, value.replace(RE_EXTERNAL_URL, 'none'))
    }
  }
  for (const style of svg.querySelectorAll('style'))
    style.textContent = style.textContent.replace(/@import[^;]*;?/gi, '').replace(RE_EXTERNAL_URL, 'none')
}

/** Keeps the theme variables that are plain colours or numbers. Fonts stay the deck's. */
export function filterThemeVariables(variables: object): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(variables).flatMap(([name, value]): [string, unknown][] => {
      if (/^(?:fontFamily|fontSize|darkMode|background)$/.test(name)) return []
      if (typeof value === 'object' && value !== null) return [[name, filterThemeVariables(value)]]
      return /^[\w #%(),.-]+$/.test(String(value)) && !/url/i.test(String(value)) ? [[name, value]] : []
    }),
  )
}
