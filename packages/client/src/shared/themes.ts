/**
 * The themes' tokens. Colours are resolved here rather than with CSS's relative colours, because a browser without them
 * would show white text on no background, and because their contrast can be guaranteed.
 */
import type { ThemeName } from '#compiler/branding'
import { applyAccent, getContrastRatio, schemes } from '#unfold/colors'
import { toHex, toOklch } from './oklch.ts'

/** CSS custom properties, by name without the dashes. */
export type Tokens = Record<string, string>

/** A second colour, in a shade for light backgrounds and in one for dark backgrounds and fills. */
interface ContrastColour {
  deep: string
  bright: string
}

interface Theme {
  /** The colour that `color:` replaces. */
  brand: string
  /** The brand is paired with one of these. Neither is red or green, which mean failure and success. */
  contrasts: Record<'warm' | 'cool', ContrastColour>
  /** Every theme has night's colours in dark mode. */
  createLightColours: (brand: string) => Tokens
  style: Tokens
}

/** WCAG 2.2, 1.4.3: for text of any size. */
const MIN_CONTRAST = 4.5

/** A colour with less chroma reads as grey. */
const MIN_CHROMA = 0.04

/** Oklch hues in degrees. Dark shades from orange to lime are brown or olive. */
const HUES = { orange: 40, amber: 65, lime: 125 }

const SYNTAX_ON_DARK = {
  keyword: '#ff9ac1',
  function: '#8ec9ff',
  string: '#9fe3a6',
  number: '#ffc67a',
  type: '#cdb4ff',
}
const SYNTAX_ON_LIGHT = {
  keyword: '#a01c4b',
  function: '#1a4fa3',
  string: '#1d6630',
  number: '#8f4300',
  type: '#6535a8',
}

/** Returns the brand's hue at a lightness, with a limited chroma. */
function createShade(brand: string, l: number, maxChroma: number): string {
  const { c, h } = toOklch(brand)
  return toHex({ l, c: Math.min(c, maxChroma), h })
}

/** Like `createShade`, but lighter where text on `background` needs it. */
function createTextShade(brand: string, l: number, maxChroma: number, background: string): string {
  const shade = createShade(brand, l, maxChroma)
  return l >= 1 || getContrastRatio(shade, background) >= MIN_CONTRAST
    ? shade
    : createTextShade(brand, l + 0.01, maxChroma, background)
}

/** Darkens the brand for light backgrounds. Chroma falls with lightness, or a bright orange would be clipped to red. */
function createDarkAccent(brand: string): string {
  const { l, c, h } = toOklch(brand)
  return l <= 0.48 ? brand : toHex({ l: 0.48, c: (c * 0.48) / l, h })
}

/** Whether the brand is a bright colour between `minHue` and lime. A brand that is brown already stays so. */
function darkensToBrown(brand: string, minHue: number): boolean {
  const { l, c, h } = toOklch(brand)
  const hue = (h * 180) / Math.PI
  return l > 0.62 && c > MIN_CHROMA && hue >= minHue && hue <= HUES.lime
}

function createLightAccent(brand: string): string {
  return createShade(brand, Math.max(toOklch(brand).l, 0.78), 0.15)
}

function createNeutralField(brand: string): Tokens {
  const accent = createLightAccent(brand)
  return {
    'field': '#1f2229',
    'field-soft': '#b0b5c0',
    'field-accent': accent,
    'field-display': accent,
    'cover-stripe': brand,
  }
}

/** Diagram colours: the accent first, in place of the closest default. */
function createPartColours(scheme: 'light' | 'dark', accent: string, paper: string): Tokens {
  return Object.fromEntries(applyAccent(schemes[scheme].hues, accent, paper).map((hue, i) => [`part-${i}`, hue]))
}

function createPaperColours(brand: string): Tokens {
  const accent = createDarkAccent(brand)
  return {
    'paper': '#faf8f3',
    'raised': '#f2efe7',
    'card': '#ffffff',
    'tint': '#eee9de',
    'line': '#d9d3c6',
    'ink': '#17191f',
    'ink-soft': '#565860',
    'accent-ink': '#ffffff',
    'field': accent,
    'field-ink': '#ffffff',
    'field-soft': createTextShade(brand, 0.91, 0.04, accent),
    'field-accent': createTextShade(brand, 0.83, 0.085, accent),
    'field-display': '#ffffff',
    'panel': createShade(brand, 0.215, 0.02),
    'panel-mark': createShade(brand, 0.32, 0.075),
    'panel-accent': createShade(brand, 0.82, 0.11),
    'panel-ink': '#f1f2f6',
    'panel-soft': '#a7aebf',
    ...SYNTAX_ON_DARK,
    'good': '#11683f',
    'bad': '#a82a20',
    ...createPartColours('light', accent, '#faf8f3'),
    ...(darkensToBrown(brand, HUES.amber) && createNeutralField(brand)),
  }
}

function createNightColours(brand: string): Tokens {
  const { c } = toOklch(brand)
  const accent = createLightAccent(brand)
  return {
    'paper': '#0c0e12',
    'raised': '#1a1e25',
    'card': '#171a21',
    'tint': '#171a21',
    'line': '#30353f',
    'ink': '#f3f4f6',
    'ink-soft': '#a6acb8',
    'accent-ink': '#0c0e12',
    'field': createShade(brand, 0.265, Math.min(c * 0.33, 0.075)),
    'field-ink': '#f3f4f6',
    'field-soft': createShade(brand, 0.76, 0.03),
    'field-accent': accent,
    'field-display': accent,
    'panel': '#171a21',
    'panel-mark': createShade(brand, 0.31, 0.045),
    'panel-accent': accent,
    'panel-ink': '#f1f2f6',
    'panel-soft': '#a7aebf',
    ...SYNTAX_ON_DARK,
    'good': '#74e0a0',
    'bad': '#ff9a90',
    ...createPartColours('dark', accent, '#0c0e12'),
    ...(darkensToBrown(brand, HUES.orange) && createNeutralField(brand)),
  }
}

/** Colours without dark areas: the field and the panel are tints of the paper. */
function createPaleColours(brand: string, neutrals: Tokens & { 'ink': string; 'ink-soft': string }): Tokens {
  const accent = createDarkAccent(brand)
  return {
    ...createPaperColours(brand),
    'field-ink': neutrals.ink,
    'field-soft': neutrals['ink-soft'],
    'field-accent': accent,
    'field-display': accent,
    'panel-accent': accent,
    'panel-ink': neutrals.ink,
    'panel-soft': neutrals['ink-soft'],
    ...SYNTAX_ON_LIGHT,
    ...neutrals,
  }
}

const JOURNAL_NEUTRALS = {
  'paper': '#fffefb',
  'raised': '#f5f0e6',
  'card': '#faf7f0',
  'tint': '#f3ede1',
  'line': '#d5cdbd',
  'ink': '#1e1a17',
  'ink-soft': '#5a534c',
  'field': '#efe7d8',
  'panel': '#f7f3ea',
  'panel-mark': '#f3e2b6',
}

const PRINT_NEUTRALS = {
  'paper': '#ffffff',
  'raised': '#f2f2f2',
  'card': '#f6f6f6',
  'tint': '#f0f0f0',
  'line': '#c4c4c4',
  'ink': '#111111',
  'ink-soft': '#4d4d4d',
  'field': '#f0f0f0',
  'panel': '#f6f6f6',
  'panel-mark': '#e0e0e0',
}

/** Chooses the contrast whose hue is further from the brand's. A grey has no hue, and gets the warm one. */
function chooseContrast(brand: string, { warm, cool }: Theme['contrasts']): ContrastColour {
  const { c, h } = toOklch(brand)
  const getLikeness = ({ bright }: ContrastColour): number => Math.cos(toOklch(bright).h - h)
  return c < MIN_CHROMA || getLikeness(warm) <= getLikeness(cool) ? warm : cool
}

function addContrast(tokens: Tokens, { deep, bright }: ContrastColour): Tokens {
  const isLight = (name: string): boolean => toOklch(tokens[name]!).l > 0.7
  const { l, c } = toOklch(bright)
  return {
    ...tokens,
    'contrast': isLight('paper') ? deep : bright,
    'contrast-fill': bright,
    'field-contrast': isLight('field') ? deep : createTextShade(bright, l, c, tokens.field!),
  }
}

/** tokens.css has paper's values. The compiler measures titles with the same fonts, weights and scales. */
const THEMES: Record<ThemeName, Theme> = {
  paper: {
    brand: '#143db8',
    contrasts: { warm: { deep: '#ab4400', bright: '#ffa552' }, cool: { deep: '#145cc4', bright: '#80b8ff' } },
    createLightColours: createPaperColours,
    style: {},
  },
  night: {
    brand: '#4fe3b5',
    contrasts: { warm: { deep: '#965200', bright: '#ffb454' }, cool: { deep: '#0063a3', bright: '#6cc0ff' } },
    createLightColours: createPaperColours,
    style: { 'title-weight': '560', 'light-weight': '400', 'slide-radius': '8px' },
  },
  journal: {
    brand: '#922130',
    contrasts: { warm: { deep: '#875700', bright: '#e8b455' }, cool: { deep: '#14628a', bright: '#7fbfe0' } },
    createLightColours: brand => createPaleColours(brand, JOURNAL_NEUTRALS),
    style: {
      'title-font': "'Newsreader Variable', var(--font-sans)",
      'title-weight': '460',
      'title-scale': '1.08',
      'light-weight': '400',
      'slide-radius': '0px',
    },
  },
}

/**
 * Returns a theme's tokens for each colour scheme, and for handouts. `light` also has those that aren't colours.
 * @param name the theme
 * @param brands the author's colour in light and in dark mode
 */
export function resolveTheme(
  name: ThemeName = 'paper',
  brands: readonly (string | undefined)[] = [],
): Record<'light' | 'dark' | 'print', Tokens> {
  const { brand, contrasts, createLightColours, style } = THEMES[name]
  const [light = brand, dark = light] = brands
  return {
    light: { ...addContrast(createLightColours(light), chooseContrast(light, contrasts)), ...style },
    dark: addContrast(createNightColours(dark), chooseContrast(dark, contrasts)),
    print: addContrast(createPaleColours(light, PRINT_NEUTRALS), chooseContrast(light, contrasts)),
  }
}
