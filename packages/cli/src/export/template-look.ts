/** Renders slides in a template's colours, so that every tint and every text on it is computed as usual. */
import type { Page } from 'playwright-core'
import type { Tokens } from '#client/themes'
import type { TemplateColors } from '#formats/pptx-template'
import { resolveTheme } from '#client/themes'
import { getContrastRatio, mixColours } from '#unfold/colors'

/** WCAG's minimum for large text. */
const MIN_CONTRAST = 3
/** The distance in RGB from which two accents are clearly different, and the spread below which a colour is grey. */
const MIN_DISTANCE = 110
const MIN_SPREAD = 40
const PLAIN = { light: '#ffffff', dark: '#17191f' }

/** The template has its own background, header and logo. */
const REMOVE_BRANDING_CSS = `
.slide-kicker, .slide-map, .slide-logo, .slidev-layout.cover::before { visibility: hidden !important }
.slidev-layout { --field-mark: var(--accent) }
.slidev-layout.ending { --field-display: var(--accent) }
.slidev-layout.podium :is(.slide-head, .claim-link) { background: none !important }`

export const TRANSPARENT_CSS = `
:is(html, body, #app, :has(.slidev-layout), .slidev-layout, .on-paper) { background-color: transparent !important }`

export interface TemplateLook {
  isDark: boolean
  tokens: Tokens
}

function toChannels(color: string): number[] {
  return [1, 3, 5].map(start => Number.parseInt(color.slice(start, start + 2), 16))
}

function isColorful(color: string): boolean {
  return Math.max(...toChannels(color)) - Math.min(...toChannels(color)) >= MIN_SPREAD
}

function isDark(color: string): boolean {
  return getContrastRatio(color, '#ffffff') > getContrastRatio(color, '#000000')
}

/** An image or a shape may cover the stated background. The text's colour tells, because it has to be readable. */
function findBackground({ background, text }: TemplateColors): string {
  const stated = background && `#${background}`
  if (stated && (!text || getContrastRatio(stated, `#${text}`) >= 2)) return stated
  return !text || isDark(`#${text}`) ? PLAIN.light : PLAIN.dark
}

/** Mixes a colour with the ink until it can be read. */
function makeReadable(color: string, paper: string, ink: string): string {
  const shades = [0, 0.2, 0.4, 0.6, 0.8].map(share => mixColours(color, ink, share))
  return shades.find(shade => getContrastRatio(shade, paper) >= MIN_CONTRAST) ?? ink
}

function createContrastTokens(color: string, paper: string, ink: string): Tokens {
  // A fill has dark text on it.
  const fill = makeReadable(color, mixColours(PLAIN.dark, PLAIN.light, 0.25), PLAIN.light)
  const deep = makeReadable(color, mixColours(PLAIN.light, PLAIN.dark, 0.15), PLAIN.dark)
  return { 'contrast': makeReadable(color, paper, ink), 'contrast-fill': fill, 'contrast-deep': deep }
}

/** The author's own colour, `brand`, wins over the template's first accent. */
export function createTemplateLook(colors: TemplateColors, brand?: string): TemplateLook {
  const paper = findBackground(colors)
  const extreme = isDark(paper) ? PLAIN.light : PLAIN.dark
  const ink = makeReadable(colors.text ? `#${colors.text}` : extreme, paper, extreme)
  const mix = (share: number) => mixColours(paper, ink, share)

  const accents = colors.accents.map(color => `#${color}`).filter(color => getContrastRatio(color, paper) > 1.3)
  const first = brand ?? accents.find(isColorful) ?? accents[0] ?? ink
  const getDistance = (color: string) =>
    Math.hypot(...toChannels(color).map((value, i) => value - toChannels(first)[i]!))
  const second = accents.find(color => isColorful(color) && getDistance(color) >= MIN_DISTANCE)
  const accent = makeReadable(first, paper, extreme)

  const tokens = {
    ...resolveTheme('paper', [first])[isDark(paper) ? 'dark' : 'light'],
    ...(second && createContrastTokens(second, paper, extreme)),
    'paper': paper,
    'card': isDark(paper) ? mix(0.12) : paper,
    'raised': mix(0.06),
    'tint': mix(0.09),
    'line': mix(0.22),
    'line-strong': mix(0.62),
    'ink': ink,
    'ink-soft': makeReadable(mix(0.8), paper, ink),
    'part-0': accent,
    'accent-ink': isDark(accent) ? PLAIN.light : PLAIN.dark,
    'title-font': 'var(--font-sans)',
  }
  return { isDark: isDark(paper), tokens }
}

/** Takes our backgrounds off every slide. Cards and code keep theirs. */
export async function removeBranding(page: Page): Promise<void> {
  await page.addStyleTag({ content: REMOVE_BRANDING_CSS })
  await page.evaluate(() => {
    const surfaces = '.slidev-layout, .slide-head, .slide-body, .slide-foot, .slide-credit, .cover-agenda'
    for (const element of document.querySelectorAll(surfaces)) {
      element.classList.remove('on-field', 'on-tint', 'on-deep')
      element.removeAttribute('data-footer-start')
      element.removeAttribute('data-footer-end')
    }
    document.querySelectorAll('.night').forEach(element => element.classList.remove('night'))
  })
}

export async function applyLook(page: Page, look: TemplateLook): Promise<void> {
  await page.evaluate(({ isDark, tokens }) => {
    const { classList, style } = document.documentElement
    classList.toggle('dark', isDark)
    for (const [name, value] of Object.entries(tokens)) style.setProperty(`--${name}`, value)

    // Colours would be read in the middle of their transitions.
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
  }, look)
}
