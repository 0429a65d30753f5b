import type { Page } from 'playwright-core'
import type { AtRule, Container, Rule } from 'postcss'
import { readFile } from 'node:fs/promises'
import { basename, dirname, resolve } from 'node:path'
import postcss from 'postcss'
import subsetFont from 'subset-font'

/** A text as the browser drew it. */
export interface DrawnText {
  /** the family that it stands in, as the styles name it */
  family: string
  style: string
  /** as a number, 400 */
  weight: number
  text: string
}

/**
 * What the first slide's own fonts are called: they hold its letters only, and never keep the deck's from being used.
 */
export function ownFamily(family: string): string {
  return `${family} prerendered`
}

/**
 * Letters by which Linux's FreeType finds the heights that it fits all others to:
 * a font without them would be drawn a hair differently from the deck's.
 */
const MEASURES = 'THEZOCQSLUfijkdbhuvxzoescnrpqgy'

/** Parts of a selector that say nothing of whether an element is there: pseudo-elements. */
const PSEUDO_ELEMENT
  = /::?(?:before|after|marker|placeholder|selection|backdrop|first-letter|first-line|file-selector-button|-webkit-[\w-]+|-moz-[\w-]+)(?:\([^)]*\))?/g
/** What only happens when somebody does something. */
const ACTION = /:(?:hover|focus|active|target|checked)/

/**
 * The rules of the page's style sheets that the prerendered slide needs, in their order, for both colour schemes.
 * The browser says which selectors find anything in it.
 */
async function usedRules(page: Page, sheets: string[]): Promise<string> {
  const tree = postcss.parse(sheets.join('\n'))
  const rules: Rule[] = []
  tree.walkAtRules(/^(?:font-face|keyframes|media|property)$/, (at: AtRule) => {
    if (at.name !== 'media' || at.params.includes('print'))
      at.remove()
  })
  tree.walkComments(comment => void comment.remove())
  tree.walkRules(rule => void rules.push(rule))
  const selectors = rules.map(rule =>
    rule.selectors.map(selector =>
      ACTION.test(selector) ? '' : selector.replaceAll(PSEUDO_ELEMENT, '').replace(/(^|[\s>+~])$/, '$1*')))
  const isUsed = await page.evaluate((selectors) => {
    const root = document.documentElement
    const slide = document.getElementById('prerendered')!
    const before = root.className
    const finds = (selector: string) => {
      try {
        return selector !== ''
          && [...document.querySelectorAll(selector)].some(
            found => found === root || found === document.body || slide.contains(found),
          )
      }
      catch {
        return false
      }
    }
    const used = selectors.map(list => list.map(() => false))
    for (const scheme of ['light', 'dark']) {
      root.className = scheme
      selectors.forEach((list, index) => list.forEach((selector, at) => used[index]![at] ||= finds(selector)))
    }
    root.className = before
    return used
  }, selectors)
  rules.forEach((rule, index) => {
    const kept = rule.selectors.filter((_, at) => isUsed[index]![at])
    if (kept.length > 0)
      rule.selectors = kept
    else
      rule.remove()
  })
  tree.walkAtRules((at: AtRule) => {
    if ((at as Container).nodes?.length === 0)
      at.remove()
  })
  return tree.toString()
}

/**
 * Fonts with the letters of some texts alone, written into the style sheet itself:
 * what it styles never waits for a font.
 */
async function ownFonts(texts: DrawnText[], sheets: { path: string, css: string }[]): Promise<string> {
  const rules: string[] = []
  for (const { path, css } of sheets) {
    for (const face of css.match(/@font-face\s*\{[^}]*\}/g) ?? []) {
      const value = (name: string) => new RegExp(`${name}:\\s*([^;}]+)`).exec(face)?.[1]?.replaceAll(/["']/g, '').trim()
      const family = value('font-family')!
      const [lightest = 400, heaviest = lightest] = (value('font-weight') ?? '')
        .split(' ')
        .map(weight => ({ normal: 400, bold: 700 })[weight] ?? Number(weight))
      const isVariable = heaviest > lightest
      const drawn = texts.filter(
        text =>
          text.family === family
          && text.style === (value('font-style') ?? 'normal')
          && (isVariable || (text.weight >= 600) === (lightest >= 600)),
      )
      const covers = value('unicode-range')?.split(',').map((span) => {
        const [from, to = from] = span.trim().slice(2).split('-')
        return [Number.parseInt(from!, 16), Number.parseInt(to!, 16)] as const
      })
      const written = drawn.map(({ text }) => text).join('')
      const letters = [...new Set(/[a-z]/i.test(written) ? written + MEASURES : written)].filter((letter) => {
        const code = letter.codePointAt(0)!
        return code >= 32 && (covers?.some(([from, to]) => code >= from && code <= to) ?? true)
      })
      const file = /url\(["']?([^"')]+\.woff2)/.exec(face)?.[1]
      if (letters.length === 0 || !file)
        continue
      const font = await subsetFont(await readFile(resolve(dirname(path), file)), letters.join(''), {
        targetFormat: 'woff2',
      })
      const codes = letters.map(letter => `U+${letter.codePointAt(0)!.toString(16)}`).join(',')
      const range = covers ? `;unicode-range:${codes}` : ''
      rules.push(`@font-face{font-family:"${ownFamily(family)}";font-style:${value('font-style') ?? 'normal'};font-weight:${lightest} ${heaviest};src:url(data:font/woff2;base64,${font.toString('base64')}) format("woff2")${range}}`)
    }
  }
  return rules.join('\n')
}

/**
 * All the style that a prerendered slide needs to look as the slide itself does, fonts included, so that it stands
 * before any other file has come.
 * @param page a page of the built site that shows it, `#prerendered`, among all the style sheets of the slide
 * @param folder where that site's files are
 * @param texts what is written on it
 */
export async function usedStyle(page: Page, folder: string, texts: DrawnText[]): Promise<string> {
  const hrefs = await page.evaluate(() =>
    [...document.styleSheets].flatMap(({ href }) => (href ? [new URL(href).pathname] : [])))
  const sheets = await Promise.all(hrefs.map(async (href) => {
    const path = resolve(folder, 'assets', href.split('/assets/')[1] ?? basename(href))
    return { path, css: await readFile(path, 'utf8') }
  }))
  return `${await ownFonts(texts, sheets)}\n${await usedRules(page, sheets.map(({ css }) => css))}`
}
