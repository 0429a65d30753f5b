/** Turns what a page has loaded into data URLs. Runs in the browser. */

const RE_CSS_URL = /url\("((?!data:|#)[^"]+)"\)/g

export function toDataUrl(blob: Blob): Promise<string> {
  return new Promise(resolve => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.readAsDataURL(blob)
  })
}

export async function fetchDataUrl(url: string): Promise<string> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url}: ${response.status}`)
  return toDataUrl(await response.blob())
}

/** What can't be loaded is left empty, because its URL may be a local path. */
function createInliner(): (url: string, base?: string | null) => Promise<string> {
  const cache = new Map<string, Promise<string>>()
  return (url, base) => {
    const { href } = new URL(url, base ?? document.baseURI)
    const inlined = cache.get(href) ?? fetchDataUrl(href).catch(() => 'data:,')
    cache.set(href, inlined)
    return inlined
  }
}

async function inlineCssUrls(css: string, inline: (url: string) => Promise<string>): Promise<string> {
  const urls = await Promise.all(Array.from(css.matchAll(RE_CSS_URL), ([, url = '']) => inline(url)))
  return css.replace(RE_CSS_URL, () => `url("${urls.shift()}")`)
}

/** Identifies a font file, in the same way for a `@font-face` rule and a loaded `FontFace`. */
function getFontKey(family: string, range: string, style: string, weight: string): string {
  return [
    family.replaceAll(/["']/g, ''),
    range.replaceAll(/\s/g, '').toUpperCase() || 'U+0-10FFFF',
    style || 'normal',
    (weight || 'normal').replace('normal', '400').replace('bold', '700'),
  ].join(' ')
}

/** Returns nothing for a font that no text uses. Otherwise keeps the first source, which is the smallest. */
function getUsedFontFace({ style, cssText }: CSSFontFaceRule, loaded: Set<string>): string {
  const read = (name: string) => style.getPropertyValue(name)
  const key = getFontKey(read('font-family'), read('unicode-range'), read('font-style'), read('font-weight'))
  return loaded.has(key) ? cssText.replace(/(url\("[^"]+"\)(?: format\([^)]*\))?), [^;]*;/, '$1;') : ''
}

/**
 * Returns the page's CSS, with its images and the loaded fonts inlined.
 * @param ignoredSelector matches the rules that slides don't need
 */
export async function collectStyles(ignoredSelector?: RegExp): Promise<string> {
  const inline = createInliner()
  const loaded = new Set(
    [...document.fonts]
      .filter(({ status }) => status === 'loaded')
      .map(({ family, unicodeRange, style, weight }) => getFontKey(family, unicodeRange, style, weight)),
  )
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules])
  const texts = rules.map(rule => {
    if (rule instanceof CSSStyleRule && ignoredSelector?.test(rule.selectorText)) return ''
    const css = rule instanceof CSSFontFaceRule ? getUsedFontFace(rule, loaded) : rule.cssText
    return inlineCssUrls(css, url => inline(url, rule.parentStyleSheet?.href))
  })
  return (await Promise.all(texts)).filter(Boolean).join('\n')
}

/** Replaces the URLs of the images, videos and sounds inside an element. */
export async function inlineMedia(root: Element): Promise<void> {
  const inline = createInliner()
  for (const canvas of root.querySelectorAll('canvas'))
    canvas.style.background = `url("${canvas.toDataURL()}") 0 0 / 100% 100%`
  for (const element of root.querySelectorAll('img, video, audio, source, image')) {
    element.removeAttribute('srcset')
    for (const name of ['src', 'poster', 'href']) {
      const url = element.getAttribute(name)
      if (url && !url.startsWith('data:')) element.setAttribute(name, await inline(url))
    }
  }
  for (const { style } of root.querySelectorAll<HTMLElement>('[style*="url("]'))
    style.cssText = await inlineCssUrls(style.cssText, inline)
}
