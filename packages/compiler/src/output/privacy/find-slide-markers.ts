/** The markers that work only in an article, besides those that `findMarkers` knows. */
import type { CodeSpans } from '../../parse/scanner/find-code.ts'
import { listHtmlComments } from '../../model/html-comments.ts'
import { parseDirective } from '../../parse/directives/parse-directive.ts'
import { findHiddenFences, MARKDOWN_FINDERS } from '../../parse/privacy/hidden-blocks.ts'
import { findComments } from '../../parse/scanner/find-comments.ts'
import { MASK, maskSpans } from '../../parse/scanner/spans.ts'
import { hasNotesClass, NOTES_NAME_PATTERN, RE_SPEAKER_LINE } from '../../parse/speaker-notes/patterns.ts'

const RE_COMMENT = /<!--[\s\S]*?-->/g
/** Scripts, styles and Vue's `{{ }}`, but not the comments of Hugo and Handlebars, which start like it. */
const RE_VUE_CODE = /<(script|style)\b[\s\S]*?<\/\1>|\{\{(?!(?:- )?\/\*|!--|[<%])[^{}]*\}\}/g
const RE_ATTRIBUTE_VALUE = /="[^"]*"|='[^']*'/g

const RE_BARE_COMMENT = /<!--\s*(?:private|hide|hidden|secret|draft)\s*-->/gi
const RE_MARKUP = new RegExp(String.raw`^:{3,}\s*\{?\.?(?:${NOTES_NAME_PATTERN}|instructor)\b|\{\.hidden\}`, 'gim')
const RE_ASIDE = /<aside\s[^<>]*/g
/** Captures what follows a line's quote and list markers. */
const RE_LINE = /^(?:[ \t>]|(?:[-*+]|\d+[.)])[ \t])*(.*)/gm

function mask(text: string, pattern: RegExp): string {
  return text.replace(pattern, match => match.replace(/[^\n]/g, MASK))
}

/** Returns their offsets in a custom slide, outside its code. Hidden elements are removed from its copy instead. */
export function findSlideMarkers(source: string, code: CodeSpans): number[] {
  const text = maskSpans(source, [...code.blocks, ...code.inline])
  const markup = mask(mask(text, RE_COMMENT), RE_VUE_CODE)
  const prose = mask(markup, RE_ATTRIBUTE_VALUE)

  const misspelled = listHtmlComments(text).filter(({ kind, content }) => {
    const parsed = kind === 'slide' ? parseDirective(content) : undefined
    return parsed?.mayLeak === true || parsed?.error !== undefined
  })
  const { hidden, unclosed } = findComments(prose, prose)
  const blocks = [...findHiddenFences(source, code.blocks), ...MARKDOWN_FINDERS.flatMap(find => find(markup))]

  const matches = [
    ...text.matchAll(RE_BARE_COMMENT),
    ...prose.matchAll(RE_MARKUP),
    ...[...markup.matchAll(RE_ASIDE)].filter(([tag]) => hasNotesClass(tag)),
    ...[...prose.matchAll(RE_LINE)].filter(([, line = '']) => RE_SPEAKER_LINE.test(line)),
  ]
  const spans = [...misspelled, ...hidden, ...unclosed, ...blocks]
  return [...spans.map(({ start }) => start), ...matches.map(({ index }) => index)]
}
