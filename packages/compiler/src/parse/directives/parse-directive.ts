import type { Directive } from '../../model/directive.ts'
import { closestMatch } from 'leven'
import { isMarkerName, resemblesPrivacyMarker } from '../privacy/resembles-privacy-marker.ts'
import { DIRECTIVES } from './definitions.ts'

/** Each problem includes a suggested fix. */
export interface ParsedDirective {
  directive: Directive
  problems: string[]
  /** A problem leaves text public that the comment was probably meant to keep private. */
  mayLeak: boolean
  /** Set if the comment is meant to keep text private, and can't be relied on for that. */
  error?: string
}

const DIRECTIVE_NAMES = [...DIRECTIVES.keys()]
/** Words that the config and a recording's file use for these directives. */
const SYNONYMS = new Map([
  ['story', 'recording'],
  ['task', 'exercise'],
])
const RE_NAME = /^[\s,]*([a-z][\w-]*)[ \t]*[:=]?[ \t]*/i
const RE_REST = /[^\s,][^\n,]*/
const RE_RANGE_END = /^hide\s+end$/i
/** The nested items of `captions` are private too. */
const RE_PRIVACY_DIRECTIVE = /(?<![a-z])(?:hide|skip)(?![a-z])|[,\n]\s*captions\b/i
const RE_FINAL_MARKER = /[,\n]\s*(hide|skip)$/
const HIDDEN_SLIDE =
  '"this" can\'t be used with hide. Remove this comment, and put the text between <!-- slide: hide start --> and <!-- slide: hide end -->'

/**
 * Parses the text after `slide:` in a comment: directives and their values, separated by commas or line breaks.
 * A text value runs to the end of the comment, so it must come last.
 */
export function parseDirective(text: string): ParsedDirective {
  const directive: Directive = { config: {} }
  const problems: string[] = []
  const names = new Set<string>()
  let error: string | undefined
  let mayLeak = false
  let rest = text.trim()
  if (RE_RANGE_END.test(rest)) directive.isRangeEnd = true
  if (rest === '') problems.push(`missing directive. Valid directives: ${DIRECTIVE_NAMES.join(', ')}`)
  while (rest !== '') {
    const match = RE_NAME.exec(rest)
    const name = match?.[1]?.toLowerCase() ?? ''
    const definition = DIRECTIVES.get(name)
    if (!match || !definition) {
      const problem = describeUnknownDirective(match?.[1] ?? RE_REST.exec(rest)?.[0] ?? rest)
      problems.push(problem)
      if (names.has('hide') || names.has('skip') || RE_PRIVACY_DIRECTIVE.test(rest)) error = problem
      mayLeak = rest.split(/[,\n]/).some(resemblesPrivacyMarker)
      break
    }
    names.add(name)
    const { length, problem, apply } = definition.parse(rest.slice(match[0].length))
    if (name === 'input') {
      const start = text.trimEnd().length - rest.length + match[0].length
      const lineOffset = text.slice(0, start).split('\n').length - 1
      directive.inputSource = { text: text.slice(start, start + length), lineOffset }
    }
    rest = rest.slice(match[0].length + length).replace(/^[\s,]+/, '')
    if (problem) problems.push(`${name} ${problem}`)
    else if (directive.nthSlide && definition.scope !== 'slide')
      problems.push(`"this" can't be used with ${name}, which applies up to the next heading or break. Remove "this"`)
    else apply?.(directive)
  }
  if (directive.config.input !== undefined && directive.config.scene === undefined)
    problems.push('input needs a scene. Add scene NAME before it')
  if (names.has('this') && names.has('hide')) error = HIDDEN_SLIDE

  // A text value, such as a title, takes the rest of the comment.
  const [, finalMarker] = RE_FINAL_MARKER.exec(text.trim()) ?? []
  const isSwallowed = finalMarker !== undefined && !names.has(finalMarker)
  if (isSwallowed && !error) problems.push(`${finalMarker} is read as part of the value before it. Put it first`)
  mayLeak ||= isSwallowed || (names.has('skip') && !directive.skip)

  return { directive, problems, mayLeak, error }
}

function describeUnknownDirective(name: string): string {
  if (/^(?:hide[_-]?)?(?:start|begin|stop|end)$/i.test(name))
    return `unknown directive "${name}". To hide a range, write exactly <!-- slide: hide start --> and <!-- slide: hide end -->`
  // Someone who wrote `wide` must not be told to hide their section.
  const candidates = DIRECTIVE_NAMES.filter(other => !isMarkerName(other) || isMarkerName(name))
  const suggestion =
    SYNONYMS.get(name.toLowerCase()) ?? closestMatch(name.toLowerCase(), candidates, { maxDistance: 2 })
  const hint = suggestion ? `Did you mean "${suggestion}"?` : `Valid directives: ${DIRECTIVE_NAMES.join(', ')}`
  return `unknown directive "${name}". ${hint}`
}
