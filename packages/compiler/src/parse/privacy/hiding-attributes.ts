const NAME = String.raw`([^\s="'{}]+)`
const DOUBLE_QUOTED = '"([^"]*)"'
const SINGLE_QUOTED = "'([^']*)'"
/** JSX's `{{ … }}` and `{ … }`, or a word. */
const UNQUOTED = String.raw`(\{\{[^{}]*\}\}|\{[^{}]*\}|[^\s"'{}]+)`
const RE_ATTRIBUTE = new RegExp(String.raw`${NAME}(?:\s*=\s*(?:${DOUBLE_QUOTED}|${SINGLE_QUOTED}|${UNQUOTED}))?`, 'g')

/** Every attribute that hides has one of these words, so most needn't be parsed. */
const RE_HIDING_WORD = /hidden|none|content-visible/i
const RE_HIDDEN_STYLE = /(?<![\w-])(?:display\s*:\s*["']?none|visibility\s*:\s*["']?hidden)\b/i
const HIDDEN_CLASSES = ['hidden', 'd-none', 'is-hidden']
/** Tailwind and Bootstrap classes that show an element again on larger screens. */
const RE_RESPONSIVE_CLASS = /^(?:(?:sm|md|lg|\d?xl):|d-(?:sm|md|lg|x+l)-)(?:block|inline|flex|grid|table)/
/** The Quarto formats that Podium's outputs count as. For Quarto, `latex` and `beamer` are names of `pdf`. */
const RE_OWN_FORMAT = /\b(?:html|revealjs|pdf|latex|beamer|pptx|powerpoint)/i

/** Whether HTML, JSX, Pandoc or kramdown attributes hide the content that they belong to. */
export function hasHidingAttribute(source: string): boolean {
  if (!RE_HIDING_WORD.test(source)) return false
  const values = parseAttributes(source)
  const classes = listClasses(values)

  // All outputs have the same text, so what is hidden in one is hidden in all.
  if (classes.includes('content-hidden')) return !isForOtherFormat(values)
  if (classes.includes('content-visible') && isWithheld(values)) return true

  // JSX writes `hidden={false}` for a visible element.
  if (values.has('hidden') && values.get('hidden') !== '{false}') return true
  if (RE_HIDDEN_STYLE.test(values.get('style') ?? '')) return true

  const visibility = values.get('visibility') ?? values.get('data-visibility')
  if (visibility === 'hidden') return true

  const isShownAgain = classes.some(name => RE_RESPONSIVE_CLASS.test(name))
  return !isShownAgain && classes.some(name => HIDDEN_CLASSES.includes(name))
}

function parseAttributes(source: string): Map<string, string> {
  const values = new Map<string, string>()
  for (const [, name = '', doubleQuoted, singleQuoted, unquoted] of source.matchAll(RE_ATTRIBUTE))
    values.set(name.toLowerCase(), doubleQuoted ?? singleQuoted ?? unquoted ?? '')
  return values
}

/** Lists the classes of `class`, of JSX's `className`, and of shorthands such as `.note.hidden`. */
function listClasses(values: Map<string, string>): string[] {
  const shorthands = [...values.keys()].filter(name => name.startsWith('.')).flatMap(name => name.split('.'))
  const classList = values.get('class') ?? values.get('classname') ?? ''
  return [...shorthands, ...classList.split(/\s+/)]
}

function isForOtherFormat(values: Map<string, string>): boolean {
  const format = values.get('when-format')
  return format !== undefined && !RE_OWN_FORMAT.test(format)
}

/** Evaluates the conditions of Quarto's `.content-visible`. */
function isWithheld(values: Map<string, string>): boolean {
  // Podium has no profiles or metadata to evaluate these conditions with.
  if (values.has('when-profile') || values.has('when-meta')) return true

  return isForOtherFormat(values) || RE_OWN_FORMAT.test(values.get('unless-format') ?? '')
}
