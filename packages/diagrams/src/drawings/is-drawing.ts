import { splitClasses } from './read-style.ts'

/** Don't extend these lists: an ordinary image that has the added class would turn into a drawing. */
const TELLING_HUES = splitClasses('blue teal purple orange pink gold yellow red green focus contrast good bad muted')
const TELLING_CLASSES = [
  ...TELLING_HUES,
  ...splitClasses('idle arrow line code group tint solid box large small start end thick dashed both mono bold'),
]

const RE_COMMENT = /<!--[\s\S]*?(?:-->|$)/g
const RE_TEXT = />[^<>]+(?=<\/?(?:text|tspan))/g
const RE_CLASS = /\sclass\s*=\s*["']([^"']*)/g
const RE_ICON_OR_CLICK = /["']#ph-|\.drawing\.svg#|\sdata-click\s*=/
const RE_OWN_COLOURS = /<style\b|\b(?:fill|stroke|color)\s*[=:][\s"']*(?!none)[#\w]/
const RE_IMAGE = /<image\b[^<>]*/g
/** An ordinary SVG has to embed its images, because `<img>` loads no other file. */
const RE_LINKED_FILE = /href\s*=\s*["'](?!\s*(?:data:|[&#]))/i
const RE_CANVAS = /viewBox\s*=\s*["']0[ ,]+0[ ,]+868[ ,]+330["']/
const RE_NAMESPACE = /\sxmlns(?::svg)?\s*=/

/** Tells a drawing from an ordinary image. It doesn't parse, because an image is free of a drawing's limits. */
export function isDrawing(source: string): boolean {
  // UTF-16 that was read as UTF-8 has a NUL beside each character.
  const markup = source.replaceAll('\0', '').replace(RE_COMMENT, '')
  const classes = new Set([...markup.matchAll(RE_CLASS)].flatMap(match => splitClasses(match[1])))
  const images: string[] = markup.match(RE_IMAGE) ?? []
  const hasCrop = images.some(tag => tag.includes('#xywh='))
  const usesFormat = RE_ICON_OR_CLICK.test(markup) || TELLING_CLASSES.some(name => classes.has(name))
  const hasOwnColours =
    RE_OWN_COLOURS.test(markup.replace(RE_TEXT, '>')) || images.some(tag => !RE_LINKED_FILE.test(tag))

  // Browsers don't show an image that lacks the namespace.
  if (RE_CANVAS.test(markup) || !RE_NAMESPACE.test(markup)) return usesFormat || !hasOwnColours
  if (!hasOwnColours) return usesFormat || hasCrop

  // Other tools name their classes `box` or `line` too.
  return !markup.includes('<style') && (RE_ICON_OR_CLICK.test(markup) || TELLING_HUES.some(name => classes.has(name)))
}
