/** Pandoc's and natbib's citations, in an article that has a bibliography. */
import type { InlineMatch, Syntax } from './dialect.ts'
import { closestMatch } from 'leven'
import { REFERENCES_PLACEHOLDER } from '../../model/sentinel-characters.ts'
import { createPlaceholder } from '../citations/citations.ts'
import { RE_CROSS_REFERENCE } from './cross-references.ts'

/** Punctuation belongs to a key only if a letter or digit follows. */
const KEY = String.raw`[\p{L}\p{N}_]+(?:[:.#$%&+?/-][\p{L}\p{N}_]+)*|\{[^{}\s]+\}`
const RE_CITED_KEY = new RegExp(String.raw`(?<![^\s;(])(-?)@(${KEY})`, 'gu')
/** `p. 4` stays on one line, and doesn't end a sentence. */
const keepLocator = (text: string) => text.replaceAll(/(?<=\p{L}\.) (?=[\divxlc§])/gu, '\u00A0')

/** Returns a key's placeholders, or undefined after a warning. */
function cite(written: string, { match, collected, lineAt }: InlineMatch, mayBeMention = false) {
  const { citations, citationProblems } = collected
  const bibliography = citations?.getBibliography()
  if (!citations || !bibliography) return undefined
  const [key, line] = [written.replace(/^\{(.*)\}$/, '$1'), lineAt(match.index)]
  const item = bibliography.find(key)
  if (item && 'id' in item) {
    const create = (part: 'author' | 'year') => createPlaceholder(citations, { key, part })
    return { author: create('author'), year: create('year') }
  }
  const suggestion = item ? undefined : closestMatch(key, bibliography.keys, { maxDistance: 2 })
  const fix = suggestion
    ? `Did you mean @${suggestion}?`
    : mayBeMention
      ? 'Add it, or write \\@ for a mention'
      : 'Add it'
  citationProblems.push({
    line,
    message: item ? `can't cite @${key}: ${item.problem}` : `@${key} is not in the bibliography. ${fix}`,
    isNotice: mayBeMention && !item && !suggestion && !/\d/.test(key),
  })
  return undefined
}

/** `see @a, p. 3; -@b` → `see Ongaro 2014, p. 3; 2020` */
function formatGroup(content: string, found: InlineMatch): string {
  return keepLocator(content).replace(RE_CITED_KEY, (_, minus: string, key: string) => {
    const parts = cite(key, found)
    return parts ? `${minus ? '' : `${parts.author} `}${parts.year}` : key
  })
}

function formatNarrative(key: string, locator: string | undefined, found: InlineMatch): string | undefined {
  const parts = cite(key, found, true)
  return parts && `${parts.author}\u00A0(${parts.year}${locator ? `, ${keepLocator(locator)}` : ''})`
}

const isCitation = (key = '') => !RE_CROSS_REFERENCE.test(key)
const RE_LIST_MARKER = /^(?::{3,}\s*\{\s*#refs\b[^{}]*\}|<div id="refs"[^<>]*><\/div>|\\printbibliography)\s*$/

export const citations: Syntax = {
  line({ line, collected }) {
    if (!RE_LIST_MARKER.test(line) || !collected.citations?.getBibliography()) return undefined
    collected.citations.hasListPlaceholder = true
    return REFERENCES_PLACEHOLDER
  },
  inline: [
    {
      pattern: /(?<![\\!])\[(?=[^[\]]{0,500}@)([^[\]]{1,1000})\](?![(:{]|\[(?!-?@|\^))/g,
      replace(found) {
        const [, content = ''] = found.match
        const keys = Array.from(content.matchAll(RE_CITED_KEY), ([, , key]) => key)
        const isGroup = keys.length > 0 && keys.every(isCitation) && !/\n\s*\n/.test(content)
        if (!isGroup || !found.collected.citations?.getBibliography() || found.isLinkLabel(content)) return undefined

        return `(${formatGroup(content, found)})`
      },
    },
    {
      pattern: new RegExp(String.raw`(?<![^\s(*_“«"—–])@(${KEY})(?: \[([^[\]@^\n]{1,80})\](?![([]))?`, 'gu'),
      replace(found) {
        const [, key = '', locator] = found.match
        // Inside brackets, it belongs to a group.
        const isInGroup = /\[[^[\]]*$/.test(found.text.slice(Math.max(0, found.match.index - 500), found.match.index))
        return isCitation(key) && !isInGroup ? formatNarrative(key, locator, found) : undefined
      },
    },
    {
      pattern: /(~?)\\(cite[pt]?|(?:paren|text|auto)cite)\*?(?:\[([^[\]\n]*)\])?(?:\[([^[\]\n]*)\])?\{([^{}\n]+)\}/g,
      replace(found) {
        if (!found.collected.citations?.getBibliography()) return undefined
        const [, tie, command, first, second, list = ''] = found.match
        const [prefix, locator] = (second === undefined ? ['', first] : [first, second]).map(text =>
          text?.replaceAll('~', ' '),
        )
        const keys = list.split(',').map(key => key.trim())
        const text = /^(?:citet|textcite)$/.test(command ?? '')
          ? keys.map(key => formatNarrative(key, locator, found) ?? key).join('; ')
          : `(${formatGroup(`${prefix ? `${prefix} ` : ''}${keys.map(key => `@{${key}}`).join('; ')}${locator ? `, ${locator}` : ''}`, found)})`
        return (tie ? '\u00A0' : '') + text
      },
    },
  ],
}
