import type { Page } from 'playwright-core'
import { Buffer } from 'node:buffer'
import * as fontkit from 'fontkit'
import subsetFont from 'subset-font'

/** A font file that a page declares, `@font-face`. */
interface Face {
  family: string
  /** lightest and heaviest weight that it is for */
  weights: [number, number]
  isItalic: boolean
  unicodeRange: string
  url: string
}

/** Text of one look: each element that is written so has its number. */
interface Pen {
  /** as CSS lists them, without quotes */
  families: string[]
  weight: number
  isItalic: boolean
  /** in CSS pixels, which a font with an optical size goes by; undefined where the page turns that off */
  size: number | undefined
  /** axes that the page sets itself, `"wght" 650, "opsz" 20` */
  settings: string
  text: string
}

/** An axis of a variable font, such as `wght`. */
interface Axis { tag: string, least: number, most: number, usual: number }

/** A cut font for the texts of a pen. */
interface Instance { name: string, bytes: string, weight: string, isItalic: boolean, unicodeRange: string }

/**
 * Marks each element of a page that has words, also those that only its style writes, with the number of its pen.
 * Runs in the page.
 */
function findPens(): { faces: Face[], pens: Pen[] } {
  // A browser tells nobody the rules of another host's sheet.
  const sheets = [...document.styleSheets].filter(
    ({ href }) => href === null || new URL(href).origin === location.origin,
  )
  const faces: Face[] = sheets.flatMap((sheet) => {
    const rules = [...sheet.cssRules].filter(rule => rule instanceof CSSFontFaceRule)
    return rules.flatMap(({ style }) => {
      const url = /url\(["']?([^"')]+)/.exec(style.getPropertyValue('src'))?.[1]
      const weights = (style.getPropertyValue('font-weight') || '400')
        .replace('normal', '400')
        .replace('bold', '700')
        .split(' ')
        .map(Number)
      return url === undefined
        ? []
        : [{
            family: style.getPropertyValue('font-family').replaceAll(/^["']|["']$/g, ''),
            weights: [weights[0]!, weights.at(-1)!] as [number, number],
            isItalic: /italic|oblique/.test(style.getPropertyValue('font-style')),
            unicodeRange: style.getPropertyValue('unicode-range') || 'U+0-10FFFF',
            url: new URL(url, sheet.href ?? document.baseURI).href,
          }]
    })
  })

  // Counters and page numbers write them later.
  const digits = '0123456789'
  const pens = new Map<string, Pen & { number: number }>()
  const known = new Set(faces.map(({ family }) => family))
  function penOf(style: CSSStyleDeclaration, text: string) {
    const families = (style.fontFamily.match(/"[^"]*"|[^,]+/g) ?? []).map(name => name.trim().replaceAll('"', ''))
    if (text.trim() === '' || !families.some(family => known.has(family)))
      return undefined
    const { fontWeight, fontStyle, fontSize, fontOpticalSizing, fontVariationSettings: settings } = style
    const key = [families, fontWeight, fontStyle, fontSize, fontOpticalSizing, settings].join('|')
    const size = fontOpticalSizing === 'none' ? undefined : Number.parseFloat(fontSize)
    const isItalic = fontStyle !== 'normal'
    const pen = pens.get(key)
      ?? { number: pens.size, families, weight: Number(fontWeight), isItalic, size, settings, text: digits }
    pen.text = [...new Set(pen.text + text)].join('')
    pens.set(key, pen)
    return pen
  }
  function mark(element: Element, pseudo: '' | '::before' | '::after' | '::marker', text: string) {
    const pen = penOf(getComputedStyle(element, pseudo || undefined), text)
    if (pen)
      element.setAttribute(`data-pen${pseudo.replace('::', '-')}`, String(pen.number))
  }
  for (const element of document.body.querySelectorAll('*')) {
    const own = [...element.childNodes]
      .filter(node => node.nodeType === Node.TEXT_NODE)
      .map(node => node.textContent)
      .join('')
    mark(element, '', own)
    for (const pseudo of ['::before', '::after'] as const) {
      const { content } = getComputedStyle(element, pseudo)
      if (content !== 'none' && content !== 'normal')
        mark(element, pseudo, content)
    }
    if (getComputedStyle(element).display === 'list-item')
      mark(element, '::marker', '•◦▪.')
  }
  // Page numbers and titles in the margin belong to no element, so their rule itself names the fonts that are cut for
  // them.
  const margins = sheets.flatMap(({ cssRules }) => [...cssRules])
    .filter(rule => rule instanceof CSSPageRule)
    .flatMap(page => [...(page as CSSPageRule & Partial<CSSGroupingRule>).cssRules ?? []] as CSSStyleRule[])
  for (const { style } of margins) {
    const like = document.body.appendChild(document.createElement('span'))
    like.style.cssText = style.cssText
    const pen = penOf(getComputedStyle(like), style.getPropertyValue('content'))
    like.remove()
    if (pen) {
      const families = pen.families.flatMap(family =>
        known.has(family) ? [`${family} ${pen.number}`, family] : [family])
      style.fontFamily = families.map(family => /^[a-z-]+$/.test(family) ? family : JSON.stringify(family)).join(', ')
    }
  }
  return { faces, pens: [...pens.values()].sort((a, b) => a.number - b.number) }
}

/** Gives each pen its fonts, and waits until they are there. Runs in the page. */
async function useInstances({
  pens,
  instances,
}: {
  pens: { families: string[] }[]
  instances: Instance[]
}): Promise<void> {
  await Promise.all(instances.map(async ({ name, bytes, weight, isItalic, unicodeRange }) => {
    const data = Uint8Array.from(atob(bytes), character => character.charCodeAt(0))
    document.fonts.add(
      await new FontFace(name, data, { weight, style: isItalic ? 'italic' : 'normal', unicodeRange }).load(),
    )
  }))
  const sheet = document.createElement('style')
  sheet.textContent = pens.flatMap(({ families }, number) => {
    const list = families.map(family => /^[a-z-]+$/.test(family) ? family : JSON.stringify(family)).join(', ')
    const pseudos = ['before', 'after', 'marker'].map(pseudo => `[data-pen-${pseudo}="${number}"]::${pseudo}`)
    const selectors = [`[data-pen="${number}"]`, ...pseudos]
    return selectors.map(selector => `${selector} { font-family: ${list} !important }`)
  }).join('\n')
  document.head.append(sheet)
}

const clamp = (value: number, [least, most]: readonly [number, number]) => Math.min(most, Math.max(least, value))

/** The characters of a text, in both cases, that a `unicode-range` holds. */
function within(range: string, text: string): string {
  const spans = range.split(',').map((span) => {
    const [from, to] = span.trim().replace(/^U\+/i, '').split('-')
    return [
      Number.parseInt(from!.replaceAll('?', '0'), 16),
      Number.parseInt(to ?? from!.replaceAll('?', 'F'), 16),
    ] as const
  })
  return [...new Set(text + text.toUpperCase() + text.toLowerCase())]
    .filter(character =>
      spans.some(([from, to]) => clamp(character.codePointAt(0)!, [from, to]) === character.codePointAt(0)!))
    .join('')
}

/** Where a pen stands on the axes of a font, as a browser finds it (https://www.w3.org/TR/css-fonts-4/#apply-font-matching-variations). */
function placeOf({ weight, size, settings }: Pen, { weights }: Face, axes: Axis[]): Record<string, number> {
  const asked: Record<string, number> = { wght: clamp(weight, weights), ...(size !== undefined && { opsz: size }) }
  for (const [, tag, value] of settings.matchAll(/"(\w{4})" (-?[\d.]+)/g))
    asked[tag!] = Number(value)
  return Object.fromEntries(axes.map(({ tag, least, most, usual }) => [tag, clamp(asked[tag] ?? usual, [least, most])]))
}

interface VariableFont {
  bytes: Buffer
  axes: Axis[]
  /** What it draws of the text, blanks left out. */
  letters: ReadonlySet<string>
}

/**
 * The font of a face with what it has of a text; undefined if it has nothing of it, isn't variable or can't be cut:
 * then it is printed as it is.
 */
async function variableFont({ url, unicodeRange }: Face, text: string): Promise<VariableFont | undefined> {
  const wanted = within(unicodeRange, text)
  if (wanted === '')
    return undefined
  try {
    const file = await fetch(url)
    const bytes = await subsetFont(Buffer.from(await file.arrayBuffer()), wanted, { targetFormat: 'truetype' })
    const font = fontkit.create(bytes)
    const axes
      = font.fvar?.axis.map(({ axisTag, minValue, maxValue, defaultValue }) => ({
        tag: axisTag,
        least: minValue,
        most: maxValue,
        usual: defaultValue,
      })) ?? []
    const letters = new Set(
      [...wanted].filter(character => character.trim() !== '' && font.hasGlyphForCodePoint(character.codePointAt(0)!)),
    )
    return axes.length > 0 && letters.size > 0 ? { bytes, axes, letters } : undefined
  }
  catch {
    return undefined
  }
}

/**
 * Writes a page with plain fonts in place of variable ones, each cut for one look of its text:
 * a browser prints variable fonts as drawings of letters (Type 3), heavier on the screen, without names, and larger.
 * The lines stay as they are.
 * @param page laid out, with all of its text
 */
export async function useStaticFonts(page: Page): Promise<void> {
  const { faces, pens } = await page.evaluate(findPens)
  const all = pens.map(({ text }) => text).join('')
  const fonts = new Map<Face, VariableFont>()
  for (const face of faces.filter(({ family }) => pens.some(({ families }) => families.includes(family)))) {
    const font = await variableFont(face, all)
    if (font)
      fonts.set(face, font)
  }
  const instances: Instance[] = []
  for (const [number, pen] of pens.entries()) {
    const own = new Set<string>()
    for (const [face, { bytes, axes, letters }] of fonts) {
      const wanted = within(face.unicodeRange, pen.text)
      const hasItalic = faces.some(({ family, isItalic }) => family === face.family && isItalic)
      // The ranges of two files may overlap, and a browser refuses a font without a single letter.
      if (
        ![...wanted].some(character => letters.has(character))
        || !pen.families.includes(face.family)
        || face.isItalic !== (pen.isItalic && hasItalic)
      ) {
        continue
      }
      const variationAxes = placeOf(pen, face, axes)
      const cut = await subsetFont(bytes, wanted, { targetFormat: 'truetype', variationAxes })
      instances.push({
        name: `${face.family} ${number}`,
        bytes: cut.toString('base64'),
        weight: String(clamp(pen.weight, face.weights)),
        isItalic: face.isItalic,
        unicodeRange: face.unicodeRange,
      })
      own.add(face.family)
    }
    pen.families = pen.families.flatMap(family => own.has(family) ? [`${family} ${number}`, family] : [family])
  }
  await page.evaluate(useInstances, { pens, instances })
}
