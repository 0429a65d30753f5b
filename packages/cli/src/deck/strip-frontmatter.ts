/** Slidev publishes a slide's whole frontmatter, so keys that nothing reads are removed from hand-written slides. */
import type { SourceSlideInfo } from '@slidev/types'
import { stringify } from 'yaml'

const toSet = (names: string) => new Set(names.split(/\s+/))

const SLIDEV_KEYS = toSet(`clickAnimation clicks clicksStart disabled dragPos hide hideInToc lang layout level name
  preload routeAlias timesplit title transition zoom`)
const LAYOUT_PROPS = toSet('background backgroundSize image layoutClass scale url')
export const PODIUM_KEYS =
  toSet(`actor affiliations articleNotes authors bars blockClicks borrowedCaptions caption captioned captions
  cellOutput chapter clock clockSays closing closingSize codeFile codeSize columns coverImage credit date
  denseCode description footnoteHeight formulaScale framed gallery grid highlights itemClicks kicker kind missing nameSize night
  opensChapter pictureWidth prompt qrCode revealsAnswer revealsLines rightChoices section sections sideWidth size source subtitle textSize
  titleSize updated endLink finalClaim keyStep slideCredit callouts drawingWidth rowHeight fullDrawing
  pictureAt pictureClick slidevRoot`)
/** Slidev passes other keys to the layout's root element as attributes. These have an effect there. */
const RE_ATTRIBUTE = /^(?:class|style|id|dir|role|(?:data|aria)-.+)$/

function isUsedKey(key: string, code: string): boolean {
  if (SLIDEV_KEYS.has(key) || LAYOUT_PROPS.has(key) || PODIUM_KEYS.has(key) || RE_ATTRIBUTE.test(key)) return true

  // Vue passes `text-color` to the prop `textColor`.
  const names = [key, key.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())]
  return names.some(name => new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`).test(code))
}

/** Returns the source of a slide without YAML comments, and without the keys that neither Podium, Slidev nor `code` names. */
export function stripUnusedFrontmatter(
  source: string,
  { frontmatter, frontmatterRaw }: SourceSlideInfo,
  code: string,
): string {
  const used = Object.entries(frontmatter).filter(([key]) => isUsedKey(key, code))
  const isClean = used.length === Object.keys(frontmatter).length && !frontmatterRaw?.includes('#')
  if (!frontmatterRaw || isClean) return source
  const yaml = stringify(Object.fromEntries(used), { lineWidth: 0, aliasDuplicateObjects: false })
  // The search starts below the opening fence, which is `---` or a YAML code fence.
  const start = source.indexOf('\n', source.search(/\S/))
  return source.slice(0, start) + source.slice(start).replace(frontmatterRaw.trim(), () => yaml.trim())
}
