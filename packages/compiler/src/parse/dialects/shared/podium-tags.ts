import type { ComponentLookup } from '../../../model/compile-options.ts'
import type { LineProblem } from './collected-content.ts'
import type { TagArguments } from './tag-arguments.ts'

const RE_TAG_START = /<(?=[a-z])/gi

/** Other sites use such names too: `Diagram`, `Scene`. */
const RE_ONE_WORD = /^[A-Z][a-z]*$/

const CUSTOM_SLIDE_FIX = 'put the tag in a custom slide: <!-- slide: file NAME.slide.md -->'

/** Other sites have a `<Scene>` too, so a tag counts only with the prop that Podium's requires. */
function findDirective(name: string, { named }: TagArguments): string | undefined {
  if (name === 'Scene' && named.has('name')) return `scene ${named.get('name')}`
  if (name === 'PracticeTask' && named.has('id')) return `exercise ${named.get('id')}`
  return undefined
}

/** Returns the warning for one of Podium's components in an article, or undefined for any other tag. */
export function describePodiumTag(
  name: string,
  args: TagArguments,
  findComponent?: ComponentLookup,
): string | undefined {
  const problem = `<${name}> is left out: an article can't use components`
  const component = RE_ONE_WORD.test(name) ? undefined : findComponent?.(name)

  const directive = component?.scene ? `scene ${component.scene}` : findDirective(name, args)
  if (directive) return `${problem}. Write <!-- slide: ${directive} -->, or ${CUSTOM_SLIDE_FIX}`

  return component && `${problem}. To show it, ${CUSTOM_SLIDE_FIX}`
}

/** Drops the problems of tags in private text, which no slide would show anyway. */
export function filterPublicProblems(
  problems: LineProblem[],
  body: string,
  readPublicLines: (markdown: string) => string[],
): LineProblem[] {
  if (problems.length === 0) return problems

  // A removed tag belongs to no block, so it is read as text.
  const tagLines = new Set(problems.map(({ line }) => line))
  const lines = body.split('\n').map((text, line) => (tagLines.has(line) ? text.replace(RE_TAG_START, '') : text))
  const publicLines = readPublicLines(lines.join('\n'))

  return problems.filter(({ line }) => publicLines[line] !== '')
}
