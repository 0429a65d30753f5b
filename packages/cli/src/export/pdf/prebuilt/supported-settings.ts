/** Lists the front matter and the files that the renderer supports. Anything that isn't listed needs Slidev. */
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, parse, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { PODIUM_KEYS } from '../../../deck/strip-frontmatter.ts'
import { ASSET_FOLDERS } from './serve-print-page.ts'

type Frontmatter = Record<string, unknown>

const toSet = (names: string) => new Set(names.split(/\s+/))

/** What the compiler adds to the keys of a hand-written slide. Only Podium reads them, with either renderer. */
const GENERATED_KEYS = toSet(`article articleLang ask cites draft footer glossary headingId itemGap look minutes moved
  numberWidth part read short slides slidesOnly titleLeading totalMinutes`)
/** A layout's font sizes. */
const RE_SIZE_KEY = /^[a-z]+Size$/
/** Slidev's keys that the renderer implements, or that don't change a printed slide. */
const SLIDEV_KEYS = toSet(`author codeCopy contextMenu download duration editor favicon hideInToc htmlAttrs info
  keywords lang level mcp monaco preload preloadImages record routeAlias selectable title transition twoslash wakeLock`)
/** The renderer is built with these settings, which mostly aren't Slidev's defaults. */
const FIXED_HEADMATTER: Frontmatter = {
  theme: 'default',
  titleTemplate: '%s',
  canvasWidth: 980,
  aspectRatio: '16/9',
  fonts: { provider: 'none', sans: 'Inter Variable', mono: 'JetBrains Mono Variable' },
}

/** Slidev loads these from beside a deck by name, with any extension. */
const RE_SLIDEV_FILE = /^(?:layouts|styles?|(?:uno|unocss|vite)\.config|(?:global|slide)(?:-?(?:top|bottom))?)$/i
const RE_CODE_EXTENSION = /^(?:\.(?:css|vue|[cm]?[jt]sx?))?$/
/** In a clone, these are Podium's own. */
const ADDON_FOLDERS = ['components', 'setup']
const RE_REMOTE_URL = /^(?:https?|data):/

function isSupportedSetting(key: string, value: unknown, folder: string): boolean {
  switch (key) {
    case 'layout':
      return existsSync(resolveProjectPath(`packages/client/src/slidev/layouts/${String(value)}.vue`))
    case 'addons':
      return [value].flat().every(addon => resolve(dirname(folder), String(addon)) === resolve(projectRoot))
    case 'colorSchema':
      return value === 'auto' || value === 'light' || value === 'dark'
    case 'drawings':
      return !(value as Frontmatter | null)?.persist
    case 'hide':
    case 'disabled':
      return !value
    default:
      return (
        [PODIUM_KEYS, GENERATED_KEYS, SLIDEV_KEYS].some(keys => keys.has(key)) ||
        RE_SIZE_KEY.test(key) ||
        key in FIXED_HEADMATTER
      )
  }
}

/** @param slides each slide's front matter, starting with the headmatter */
export function isSupportedFrontmatter(slides: Frontmatter[], folder: string): boolean {
  const [headmatter = {}] = slides
  const hasSettings = Object.entries(FIXED_HEADMATTER).every(([key, value]) =>
    isDeepStrictEqual(headmatter[key], value),
  )
  // Without a layout, Slidev makes the first slide a cover.
  if (!hasSettings || headmatter.layout === undefined) return false

  return slides.flatMap(Object.entries).every(([key, value]) => isSupportedSetting(key, value, folder))
}

/** Whether a deck's folder has styles, layouts or other code of the user's, which can change any slide. */
export function hasSlidevFiles(folder: string): boolean {
  const isClone = folder === resolve(projectRoot)
  return readdirSync(folder)
    .map(file => parse(file))
    .filter(({ ext }) => RE_CODE_EXTENSION.test(ext))
    .some(({ name }) => RE_SLIDEV_FILE.test(name) || (!isClone && ADDON_FOLDERS.includes(name)))
}

/** Whether the print page can load a URL. Slidev also finds other files, and reports a missing one. */
export function isLoadableUrl(url: string, folder: string): boolean {
  if (RE_REMOTE_URL.test(url)) return true

  const isServed = ASSET_FOLDERS.some(name => url.startsWith(`./${name}/`)) && !url.includes('/../')
  return isServed && existsSync(join(folder, url.split('#')[0]!))
}
