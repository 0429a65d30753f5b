import type { Buffer } from 'node:buffer'
import type { Page } from 'playwright-core'
import type { FontAxis } from './describe-font.ts'
import { getFontSubset } from '../../slidev/font-subset-cache.ts'
import { describeFont } from './describe-font.ts'
import { downloadFont } from './download-font.ts'

/** An `@font-face` rule. */
interface FontFaceInfo {
  family: string
  /** Minimum and maximum weight. */
  weights: [number, number]
  isItalic: boolean
  unicodeRange: string
  url: string
}

/** A distinct font style and the characters set in it. Elements refer to it by index, in `data-pen` attributes. */
interface TextStyle {
  /** In CSS order, without quotes. */
  families: string[]
  weight: number
  isItalic: boolean
  /** In CSS pixels, for the optical size axis. Undefined if optical sizing is off. */
  size: number | undefined
  /** `font-variation-settings`, such as `"wght" 650, "opsz" 20`. */
  settings: string
  text: string
}

/** A static font subset for one text style. */
interface FontInstance {
  name: string
  bytes: string
  weight: string
  isItalic: boolean
  unicodeRange: string
}

/** Tags each element that has text, including generated content, with the index of its text style. Runs in the page. */
function collectTextStyles(): { faces: FontFaceInfo[]; pens: TextStyle[] } {
  // The rules of a cross-origin style sheet can't be read.
  const sheets = [...document.styleSheets].filter(
    ({ href }) => href === null || new URL(href).origin === location.origin,
  )
  const faces: FontFaceInfo[] = sheets.flatMap(sheet => {
    const rules = [...sheet.cssRules].filter(rule => rule instanceof CSSFontFaceRule)
    return rules.flatMap(({ style }) => {
      const url = /url\(["']?([^"')]+)/.exec(style.getPropertyValue('src'))?.[1]
      const weights = (style.getPropertyValue('font-weight') || '400')
        .replace('normal', '400')
        .replace('bold', '700')
        .split(' ')
        .map(Number)
      const family = style.getPropertyValue('font-family').replaceAll(/^["']|["']$/g, '')
      // KaTeX's fonts are static, and have thousands of elements.
      return url === undefined || family.startsWith('KaTeX_')
        ? []
        : [
            {
              family,
              weights: [weights[0]!, weights.at(-1)!] as [number, number],
              isItalic: /italic|oblique/.test(style.getPropertyValue('font-style')),
              unicodeRange: style.getPropertyValue('unicode-range') || 'U+0-10FFFF',
              url: new URL(url, sheet.href ?? document.baseURI).href,
            },
          ]
    })
  })

  // Digits are always included, for counters and page numbers.
  const digits = '0123456789'
  const pens = new Map<string, TextStyle & { number: number }>()
  const known = new Set(faces.map(({ family }) => family))
  function getTextStyle(style: CSSStyleDeclaration, text: string) {
    const families = (style.fontFamily.match(/"[^"]*"|[^,]+/g) ?? []).map(name => name.trim().replaceAll('"', ''))
    if (text.trim() === '' || !families.some(family => known.has(family))) return undefined
    const { fontWeight, fontStyle, fontSize, fontOpticalSizing, fontVariationSettings: settings } = style
    const key = [families, fontWeight, fontStyle, fontSize, fontOpticalSizing, settings].join('|')
    const size = fontOpticalSizing === 'none' ? undefined : Number.parseFloat(fontSize)
    const isItalic = fontStyle !== 'normal'
    const textStyle = pens.get(key) ?? {
      number: pens.size,
      families,
      weight: Number(fontWeight),
      isItalic,
      size,
      settings,
      text: digits,
    }
    textStyle.text = [...new Set(textStyle.text + text)].join('')
    pens.set(key, textStyle)
    return textStyle
  }
  function mark(element: Element, pseudo: '' | '::before' | '::after' | '::marker', text: string) {
    const textStyle = getTextStyle(getComputedStyle(element, pseudo || undefined), text)
    if (textStyle) element.setAttribute(`data-pen${pseudo.replace('::', '-')}`, String(textStyle.number))
  }
  for (const element of document.body.querySelectorAll('*')) {
    const own = [...element.childNodes]
      .filter(node => node.nodeType === Node.TEXT_NODE)
      .map(node => node.textContent)
      .join('')
    if (own.trim() !== '') mark(element, '', own)
    // A formula has hundreds of elements, and its only generated content is a number in one of KaTeX's static fonts.
    // SVG has none at all.
    if (element instanceof SVGElement || element.parentElement?.closest('.katex')) continue
    for (const pseudo of ['::before', '::after'] as const) {
      const { content } = getComputedStyle(element, pseudo)
      if (content !== 'none' && content !== 'normal') mark(element, pseudo, content)
    }
    if (getComputedStyle(element).display === 'list-item') mark(element, '::marker', '•◦▪.')
  }
  // Page margin boxes have no element, so their rules are changed to name the static fonts directly.
  const margins = sheets
    .flatMap(({ cssRules }) => [...cssRules])
    .filter(rule => rule instanceof CSSPageRule)
    .flatMap(page => [...((page as CSSPageRule & Partial<CSSGroupingRule>).cssRules ?? [])] as CSSStyleRule[])
  for (const { style } of margins) {
    const probe = document.body.appendChild(document.createElement('span'))
    probe.style.cssText = style.cssText
    const textStyle = getTextStyle(getComputedStyle(probe), style.getPropertyValue('content'))
    probe.remove()
    if (textStyle) {
      const families = textStyle.families.flatMap(family =>
        known.has(family) ? [`${family} ${textStyle.number}`, family] : [family],
      )
      style.fontFamily = families.map(family => (/^[a-z-]+$/.test(family) ? family : JSON.stringify(family))).join(', ')
    }
  }
  return { faces, pens: [...pens.values()].sort((a, b) => a.number - b.number) }
}

/** Loads the static fonts and assigns them to each text style. Runs in the page. */
async function applyFontInstances({
  pens,
  instances,
}: {
  pens: { families: string[] }[]
  instances: FontInstance[]
}): Promise<void> {
  await Promise.all(
    instances.map(async ({ name, bytes, weight, isItalic, unicodeRange }) => {
      const data = Uint8Array.from(atob(bytes), character => character.charCodeAt(0))
      document.fonts.add(
        await new FontFace(name, data, { weight, style: isItalic ? 'italic' : 'normal', unicodeRange }).load(),
      )
    }),
  )
  const sheet = document.createElement('style')
  sheet.textContent = pens
    .flatMap(({ families }, number) => {
      const list = families.map(family => (/^[a-z-]+$/.test(family) ? family : JSON.stringify(family))).join(', ')
      const pseudos = ['before', 'after', 'marker'].map(pseudo => `[data-pen-${pseudo}="${number}"]::${pseudo}`)
      const selectors = [`[data-pen="${number}"]`, ...pseudos]
      return selectors.map(selector => `${selector} { font-family: ${list} !important }`)
    })
    .join('\n')
  document.head.append(sheet)
}

const clamp = (value: number, [least, most]: readonly [number, number]) => Math.min(most, Math.max(least, value))

/** The characters of a text, in both cases, that a `unicode-range` covers. */
function filterByUnicodeRange(range: string, text: string): string {
  const spans = range.split(',').map(span => {
    const [from, to] = span.trim().replace(/^U\+/i, '').split('-')
    return [
      Number.parseInt(from!.replaceAll('?', '0'), 16),
      Number.parseInt(to ?? from!.replaceAll('?', 'F'), 16),
    ] as const
  })
  return [...new Set(text + text.toUpperCase() + text.toLowerCase())]
    .filter(character =>
      spans.some(([from, to]) => clamp(character.codePointAt(0)!, [from, to]) === character.codePointAt(0)!),
    )
    .join('')
}

/**
 * Resolves a text style to axis values as a browser does
 * (https://www.w3.org/TR/css-fonts-4/#apply-font-matching-variations).
 */
function getAxisValues(
  { weight, size, settings }: TextStyle,
  { weights }: FontFaceInfo,
  axes: FontAxis[],
): Record<string, number> {
  const requested: Record<string, number> = { wght: clamp(weight, weights), ...(size !== undefined && { opsz: size }) }
  for (const [, tag, value] of settings.matchAll(/"(\w{4})" (-?[\d.]+)/g)) requested[tag!] = Number(value)
  return Object.fromEntries(
    axes.map(({ axisTag, minValue, maxValue, defaultValue }) => [
      axisTag,
      clamp(requested[axisTag] ?? defaultValue, [minValue, maxValue]),
    ]),
  )
}

interface VariableFont {
  bytes: Buffer
  axes: FontAxis[]
  /** The characters of the text that it has glyphs for, except whitespace. */
  supportedCharacters: ReadonlySet<string>
}

/**
 * Loads a font, subset to a text. Returns undefined if it covers none of the text, isn't variable or can't be subset.
 * Such a font is printed unchanged.
 */
async function loadVariableFont({ url, unicodeRange }: FontFaceInfo, text: string): Promise<VariableFont | undefined> {
  const characters = filterByUnicodeRange(unicodeRange, text)
  if (characters === '') return undefined
  try {
    const { bytes } = await getFontSubset(await downloadFont(url), characters, { targetFormat: 'truetype' })
    const { axes, codePoints } = await describeFont(bytes)
    const letters = new Set(
      [...characters].filter(character => character.trim() !== '' && codePoints.includes(character.codePointAt(0)!)),
    )
    return axes.length > 0 && letters.size > 0 ? { bytes, axes, supportedCharacters: letters } : undefined
  } catch {
    return undefined
  }
}

/**
 * Replaces variable fonts with a static instance per text style, without changing line breaks. Chromium prints variable
 * fonts as Type 3 outlines, which are unnamed, larger, and look heavier on screen.
 * @param page fully laid out
 * @param onStylesRead makes other changes to the page, which then share one restyle with the new fonts
 */
export async function replaceVariableFonts(page: Page, onStylesRead?: () => Promise<void>): Promise<void> {
  const { faces, pens } = await page.evaluate(collectTextStyles)
  await onStylesRead?.()

  const all = pens.map(({ text }) => text).join('')
  const fonts = new Map<FontFaceInfo, VariableFont>()
  for (const face of faces.filter(({ family }) => pens.some(({ families }) => families.includes(family)))) {
    const font = await loadVariableFont(face, all)
    if (font) fonts.set(face, font)
  }
  const instances: FontInstance[] = []
  for (const [number, textStyle] of pens.entries()) {
    const own = new Set<string>()
    for (const [face, { bytes, axes, supportedCharacters: letters }] of fonts) {
      const characters = filterByUnicodeRange(face.unicodeRange, textStyle.text)
      const hasItalic = faces.some(({ family, isItalic }) => family === face.family && isItalic)
      // Unicode ranges may overlap, and browsers reject a font without glyphs.
      if (
        ![...characters].some(character => letters.has(character)) ||
        !textStyle.families.includes(face.family) ||
        face.isItalic !== (textStyle.isItalic && hasItalic)
      ) {
        continue
      }
      const variationAxes = getAxisValues(textStyle, face, axes)
      const { bytes: subset } = await getFontSubset(bytes, characters, { targetFormat: 'truetype', variationAxes })
      instances.push({
        name: `${face.family} ${number}`,
        bytes: subset.toString('base64'),
        weight: String(clamp(textStyle.weight, face.weights)),
        isItalic: face.isItalic,
        unicodeRange: face.unicodeRange,
      })
      own.add(face.family)
    }
    textStyle.families = textStyle.families.flatMap(family =>
      own.has(family) ? [`${family} ${number}`, family] : [family],
    )
  }
  await page.evaluate(applyFontInstances, { pens, instances })
}
