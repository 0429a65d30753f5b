const RE_ATTRIBUTE = /([^\s="'{}]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\{\{[^{}]*\}\}|\{[^{}]*\}|[^\s"'{}]+)))?/g
const RE_HIDDEN_STYLE = /(?<![\w-])(?:display\s*:\s*["']?none|visibility\s*:\s*["']?hidden)\b/i
const HIDDEN_CLASSES = ['hidden', 'd-none', 'is-hidden']
/** Tailwind and Bootstrap classes that show an element again on larger screens. */
const RE_RESPONSIVE_CLASS = /^(?:(?:sm|md|lg|\d?xl):|d-(?:sm|md|lg|x+l)-)(?:block|inline|flex|grid|table)/
/** The Quarto formats that Podium's outputs count as. */
const RE_OWN_FORMAT = /\b(?:html|revealjs)/

/** Parses HTML, JSX, Pandoc or kramdown attributes. `.name` is added to the classes. */
function parseAttributes(source: string): { values: Map<string, string>; classes: string[] } {
  const values = new Map<string, string>()
  for (const [, name = '', double, single, bare] of source.matchAll(RE_ATTRIBUTE))
    values.set(name.toLowerCase(), double ?? single ?? bare ?? '')
  const shorthands = [...values.keys()].filter(name => name.startsWith('.')).flatMap(name => name.split('.'))
  return { values, classes: [...shorthands, ...(values.get('class') ?? values.get('classname') ?? '').split(/\s+/)] }
}

/** Whether attributes hide the content that they belong to. */
export function hasHidingAttribute(source: string): boolean {
  if (!/hidden|none|content-visible/i.test(source)) return false
  const { values, classes } = parseAttributes(source)
  if (classes.includes('content-hidden')) return isHiddenInOwnFormat(values)
  // Podium has no profiles or metadata to evaluate these conditions with.
  if (classes.includes('content-visible')) return values.has('when-profile') || values.has('when-meta')
  return (
    (values.has('hidden') && values.get('hidden') !== '{false}') ||
    RE_HIDDEN_STYLE.test(values.get('style') ?? '') ||
    (values.get('visibility') ?? values.get('data-visibility')) === 'hidden' ||
    (HIDDEN_CLASSES.some(name => classes.includes(name)) && !classes.some(name => RE_RESPONSIVE_CLASS.test(name)))
  )
}

function isHiddenInOwnFormat(values: Map<string, string>): boolean {
  const [when, unless] = [values.get('when-format'), values.get('unless-format')]
  return (when === undefined || RE_OWN_FORMAT.test(when)) && (unless === undefined || !RE_OWN_FORMAT.test(unless))
}
