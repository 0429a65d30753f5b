/** The part of Mermaid's `style`, `classDef` and `linkStyle` that Podium draws. */

const RE_COLOUR = /^(?:#[\da-f]{3,8}|(?!currentcolor|inherit)[a-z]+)$/
const RE_RADIUS = /^\d{1,2}(?:px)?$/
/** Ordinary sizes are accepted but not applied, because text is as large as the slide allows. */
const RE_FONT_SIZE = /^(?:(?:[89]|1\d|2[0-4])(?:\.\d+)?(?:p[tx])?|(?:1|[01]?\.\d+)r?em|(?:[5-9]|1\d)\d%)$/

const VALUE_PATTERNS = {
  'fill': RE_COLOUR,
  'stroke': RE_COLOUR,
  'color': RE_COLOUR,
  'stroke-width': /^(?:\d(?:\.\d+)?|\.\d+|10)(?:px)?$/,
  'stroke-dasharray': /^(?:none|\d+(?:\.\d+)?(?:px)?(?:[ ,]+\d+(?:\.\d+)?(?:px)?)*)$/,
  'font-size': RE_FONT_SIZE,
  'font-weight': /^(?:normal|bold|[1-9]00)$/,
  'font-style': /^(?:normal|italic)$/,
  'rx': RE_RADIUS,
  'ry': RE_RADIUS,
}

type StyleProperty = keyof typeof VALUE_PATTERNS
export type PartStyle = Partial<Record<StyleProperty, string>>

const RE_STATEMENT = /^[ \t]*(?:style|classDef|linkStyle)[ \t]+[\p{L}\p{N}_.,-]+[ \t]+(\S.*)/gmu
/** A comma before a number belongs to a list of dashes. */
const RE_SEPARATOR = /,(?! *\d)/
const RE_IGNORED = /!important|;\s*$|\\(?=,)/g
const RE_COLOUR_FUNCTION = /\b(?:rgb|hsl)a?\([^()]*\)/gi
const RE_CLASS_DEFINITION = /^[ \t]*classDef[ \t]+(\S+)/gm
const RE_CLASS_USE = /"[^"\n]*"|(?::::|^[ \t]*class[ \t]+[^\s,]+(?: ?, ?[^\s,]+)*[ \t]+)(\w+(?:-\w+)*)/gm

function splitDeclarations(text: string): string[][] {
  return text
    .toLowerCase()
    .replace(RE_IGNORED, '')
    .split(RE_SEPARATOR)
    .map(declaration => declaration.split(':').map(part => part.trim()))
}

function isSupported([name = '', ...value]: string[]): boolean {
  return Object.hasOwn(VALUE_PATTERNS, name) && VALUE_PATTERNS[name as StyleProperty].test(value.join(':'))
}

/** Keeps the supported declarations. The last one for a property wins. */
export function parseStyle(declarations: string[]): PartStyle {
  return Object.fromEntries(splitDeclarations(declarations.join()).filter(isSupported))
}

export function hasStyles(source: string): boolean {
  return source.search(RE_STATEMENT) >= 0
}

export function replaceColourFunctions(source: string, replace: (colour: string) => string): string {
  return source.replace(RE_STATEMENT, line => line.replace(RE_COLOUR_FUNCTION, replace))
}

/** Blanks out the statements that Podium can draw in full. */
export function maskStyles(source: string): string {
  return source.replace(RE_STATEMENT, (line, text: string) => (splitDeclarations(text).every(isSupported) ? '' : line))
}

/** Renames the uses of classes that the author defines, so that their `good` or `user` gets no badge or symbol. */
export function renameDefinedClasses(source: string): string {
  const defined = [...source.matchAll(RE_CLASS_DEFINITION)].flatMap(([, names]) => names!.split(','))
  return source.replace(RE_CLASS_USE, (use, name?: string) => (name && defined.includes(name) ? `${use}_defined` : use))
}
