import type { DeckTool } from '../../model/article-meta.ts'
import type { Json } from '../../model/deck-config.ts'

export interface DeckSettings {
  /** The tool that the frontmatter appears to be written for. */
  tool?: DeckTool
  /** Settings that are passed on to Slidev. */
  headmatter: { [key: string]: Json }
  /** Keys that have no effect, each with the reason or a fix. */
  ignored: { key: string; reason: string; mayLeak?: boolean }[]
}

interface SupportedKey {
  /** Returns undefined if the value is invalid. */
  parse: (value: unknown) => Json | undefined
  expected: string
}

const TRANSITIONS = ['fade', 'fade-out', 'slide-up', 'slide-down', 'slide-left', 'slide-right', 'view-transition']

/** Accepts `forward | backward` too. */
function parseTransition(value: unknown): string | undefined {
  if (value === false || value === null || value === 'none') return ''
  const names = typeof value === 'string' ? value.split('|').map(name => name.trim()) : []
  return [1, 2].includes(names.length) && names.every(name => TRANSITIONS.includes(name))
    ? names.join(' | ')
    : undefined
}

const BOOLEAN: SupportedKey = {
  parse: value => (typeof value === 'boolean' ? value : undefined),
  expected: 'true or false',
}

const SUPPORTED_KEYS: Record<string, SupportedKey> = {
  transition: { parse: parseTransition, expected: `${TRANSITIONS.join(', ')} or none` },
  colorSchema: {
    parse: value => (value === 'all' ? 'auto' : ['auto', 'light', 'dark'].find(scheme => scheme === value)),
    expected: 'auto, light or dark',
  },
  selectable: BOOLEAN,
  codeCopy: BOOLEAN,
}

/** Keys that only Slidev uses. */
const SLIDEV_KEYS = `addons aspectRatio browserExporter canvasWidth comark contextMenu drawings exportFilename
  htmlAttrs lineNumbers magicMoveCopy magicMoveDuration mcp mdc monaco monacoRunAdditionalDeps monacoRunUseStrict
  monacoTypesAdditionalPackages monacoTypesIgnorePackages monacoTypesSource notesAutoRuby plantUmlServer preloadImages
  remoteAssets routerMode seoMeta themeConfig twoslash wakeLock`.split(/\s+/)

/** Keys that site generators use too. They get a warning only in a deck. */
const AMBIGUOUS_KEYS: Record<DeckTool, string[]> = {
  slidev: `background class css defaults disabled download duration editor favicon fonts hide highlighter info layout
    presenter pwa record remote shiki src timer titleTemplate`.split(/\s+/),
  marp: 'backgroundColor backgroundImage class header headingDivider size style'.split(' '),
}

/** Values that ask for what Podium does anyway. */
const DEFAULT_VALUES: Record<string, RegExp> = {
  aspectRatio: /^16\s*[/:x]\s*9$/,
  canvasWidth: /^980$/,
  highlighter: /^shiki$/,
  layout: /^cover$/,
  lineNumbers: /^false$/,
  size: /^16:9$/,
}

const FIXED_SIZE = 'Slides are always laid out for 16:9'
const HIDE_HINT = 'The first slide is published. To hide a section, write <!-- slide: hide --> below its heading'
const REASONS: Record<string, string> = {
  aspectRatio: FIXED_SIZE,
  canvasWidth: FIXED_SIZE,
  size: FIXED_SIZE,
  disabled: HIDE_HINT,
  hide: HIDE_HINT,
  download: 'A built site always offers its PDF',
  duration: 'Use --minutes, or <!-- slide: minutes 2 --> on a slide',
  fonts: 'Use font instead',
  info: 'Use description instead',
  themeConfig: 'Use theme, logo, color and font instead',
}

function detectTool(data: Record<string, unknown>): DeckTool | undefined {
  if (data.marp === true) return 'marp'
  const hasTheme = typeof data.theme === 'string' && /^(?:default|seriph|apple-basic)$|slidev/.test(data.theme)
  const hasKey = [...SLIDEV_KEYS, 'colorSchema'].some(key => Object.hasOwn(data, key))
  return hasTheme || hasKey || parseTransition(data.transition) ? 'slidev' : undefined
}

/** Reads the Slidev and Marp settings of an article's frontmatter. Each one either takes effect or is reported. */
export function readDeckSettings(data: Record<string, unknown>): DeckSettings {
  const tool = detectTool(data)
  const unsupported = new Set([...SLIDEV_KEYS, ...(tool ? AMBIGUOUS_KEYS[tool] : [])])
  const settings: DeckSettings = { tool, headmatter: {}, ignored: [] }
  for (const [key, value] of Object.entries(data)) {
    if (Object.hasOwn(SUPPORTED_KEYS, key)) {
      const { parse, expected } = SUPPORTED_KEYS[key]!
      const parsed = parse(value)
      if (parsed === undefined) settings.ignored.push({ key, reason: `Use ${expected}` })
      else settings.headmatter[key] = parsed
    } else if (unsupported.has(key) && (typeof value === 'object' || !DEFAULT_VALUES[key]?.test(String(value)))) {
      settings.ignored.push({
        key,
        reason: REASONS[key] ?? "Podium doesn't support this setting, so you can remove it",
        // A list is for a site generator. `reportIgnoredHide` checks whether it names a section.
        mayLeak: REASONS[key] === HIDE_HINT && typeof value !== 'object' && value !== false,
      })
    }
  }
  return settings
}
