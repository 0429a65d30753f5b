import postcss from 'postcss'

/** Classes of content that many articles lack. No script adds them, so the markup shows whether they are needed. */
const CONTENT_CLASSES = [
  'added',
  'removed',
  'sign',
  'highlighted',
  'code-title',
  'drawing',
  'from-outline',
  'light-ink',
]

const RE_CLASS_ATTRIBUTE = /(?<=\sclass=")[^"]*/g
/** A class inside `:not()` or `:is()` may be absent from a match. */
const RE_ARGUMENTS = /\(.*\)/
const RE_CLASS = /(?<=\.)[\w-]+/g

/** Removes the rules for the kinds of content that a page doesn't have. */
export function removeUnusedRules(css: string, html: string): string {
  const used = new Set(html.match(RE_CLASS_ATTRIBUTE)?.flatMap(names => names.split(/\s/)))
  const isAbsent = (name: string) => CONTENT_CLASSES.includes(name) && !used.has(name)
  const isUnused = (selector: string) => selector.replace(RE_ARGUMENTS, '').match(RE_CLASS)?.some(isAbsent)

  const root = postcss.parse(css)
  root.walkRules(rule => {
    if (rule.selectors.every(isUnused)) rule.remove()
  })
  return root.toString()
}
