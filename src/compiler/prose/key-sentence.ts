import type { Nodes, PhrasingContent } from 'mdast'
import type { Sentence } from './sentences.ts'
import { joinTexts, text } from '../tree.ts'
import { anyOf } from '../words/any-of.ts'
import { pauses } from '../words/of-clauses.ts'
import * as leads from '../words/of-leads.ts'
import * as words from '../words/of-sentences.ts'
import { speaksOfAnother } from './leaning.ts'
import { flatten, sentencesOf, slice } from './sentences.ts'

/** The longest sentence that a slide shows whole, in characters, and the length under which one reads at a glance. */
export const KEY_SENTENCE_CAP = 300
const GLANCE = 160

/** Words of a heading that opens its paragraph, at most. */
const RUN_IN = 4

/** What only leads on to something else, and says nothing where it stands alone. */
const RE_LEADS_ON = new RegExp(`^(?:${anyOf(leads.fillers)},? +)*(?:${[
  `${anyOf(leads.whole)}\\b`,
  anyOf(leads.begun),
  `(?:i|we) (?:won['’]?t|will not|will only|don['’]?t want to) (?:\\w+ )?${anyOf(leads.leftOut)}\\b`,
  `we(?:['’]ll| will| are going to| can) (?:now |first |next )?${anyOf(leads.announced)}\\b`,
  `in (?:this|the (?:next|following|last|previous)) ${anyOf(leads.parts)}`,
  'as we ',
].join('|')})`, 'i')
/** What speaks of a thing that stands somewhere else. */
const shown = `(?:this|these|the (?:next|previous)) ${anyOf(words.shownThings)}s?|(?:figure|table|fig\\.|listing) ?\\d+`
const RE_ELSEWHERE = new RegExp(`\\b(?:${anyOf(words.elsewhere)}|${shown})\\b`, 'i')
/** What sends the reader to another text. */
const RE_READ_MORE = new RegExp([
  '^\\(?(?:(?:note|edit|update)\\s*: *)?(?:(?:please|also) )*'
  + '(?:see|refer to|consult|check out|have a look at|take a look at|read)\\b',
  '^(?:for|to (?:learn|find out|read|know)) (?:more|further|additional|details)\\b',
  '^(?:more|further) (?:details|information|about)\\b',
  '^(?:you can |you[\'’]ll )?find (?:more|out more|further)\\b',
  '^(?:pour (?:plus|en savoir)|voir|consultez|référez-vous)\\b',
  '^(?:mehr|weitere|nähere) (?:informationen|details|dazu)|^siehe\\b',
  '^(?:para más|véase|consulta)\\b',
].join('|'), 'i')
/** A rule that forbids, and the advice that says what to do instead: one is of no use without the other. */
const RE_FORBIDS = new RegExp(`^(?:please )?(?:${anyOf(words.forbidding)}|no\\b|nie\\b|ne |n['’])`, 'i')
const RE_ADVISES = new RegExp(`^${anyOf(words.advising)}\\b`, 'i')
/** What a sentence begins with that needs the one before it. */
const RE_LEANS = new RegExp(`^${anyOf(words.leaning)}\\b`, 'i')

/** Whether a sentence only leads on to what comes after it. */
export function leadsOn(sentence: string): boolean {
  return /[:：]$/.test(sentence.trim()) || (sentence.length < GLANCE && RE_LEADS_ON.test(sentence.trim()))
}

/** Whether a sentence only says where more is to be read, and has no link by which to get there. */
export function pointsAway(sentence: PhrasingContent[]): boolean {
  return flatten(sentence).trim().length < GLANCE && sendsAway(sentence) && !sentence.some(hasAddress)
}

/** Whether a sentence only says where more is to be read. */
export function sendsAway(sentence: PhrasingContent[]): boolean {
  return RE_READ_MORE.test(flatten(sentence).trim())
}

function hasAddress(node: Nodes): boolean {
  return node.type === 'link'
    ? /^(?:https?:)?\/\/|^#/.test(node.url)
    : 'children' in node && (node.children as Nodes[]).some(hasAddress)
}

/** Whether a sentence speaks of something above or below it. */
function pointsElsewhere(sentence: string): boolean {
  return RE_ELSEWHERE.test(sentence)
}

/** Whether a paragraph is short enough to stand on a slide as it is. */
export function isShort(children: PhrasingContent[], cap = 140): boolean {
  return flatten(children).length <= cap
}

/**
 * What stands for a paragraph on its slide: the sentences that its author marked, at `marked` in the flat text; else
 * one with emphasis, strong or code, else the first, as far as it says something by itself. It is whole, unless it is
 * longer than the cap.
 */
export function keySentence(
  children: PhrasingContent[],
  language: string,
  cap = KEY_SENTENCE_CAP,
  marked: number[] = [],
): PhrasingContent[] {
  const flat = flatten(children)
  const sentences = sentencesOf(flat.length > 20_000 ? flat.slice(0, 20_000) : flat, language)
  const wanted = sentences.flatMap(({ start, end }, i) => {
    const mark = marked.find(at => at < end && at >= (sentences[i - 1]?.end ?? 0))
    return mark === undefined ? [] : [shorten(slice(children, Math.max(start, mark), end), cap)]
  })
  if (wanted.length > 0)
    return wanted.reduce((all, sentence) => joinTexts([...all, ...spaceAfter(all), ...sentence]))
  const parts = sentences.map(({ start, end }) => slice(children, start, end))
  // "They let …" is of no use without the sentence that says who.
  const isAboutOther = sentences.map(({ start, end }, i) => i > 0 && speaksOfAnother(flat.slice(start, end)))
  const pairAt = (i: number) =>
    isAboutOther[i] && sentences[i]!.end - sentences[i - 1]!.start <= cap * 0.7 ? sentences[i - 1] : undefined
  const worths = sentences.map(({ start, end }, i) =>
    worthOf(flat.slice(start, end), parts[i]!, i, cap) - (isAboutOther[i] && !pairAt(i) ? 2.5 : 0))
  const best = worths.indexOf(Math.max(...worths))
  const rule = adviceAt(flat, sentences, best, cap)
  if (rule)
    return shorten(slice(children, rule.start, rule.end), cap)
  const before = pairAt(best)
  if (before)
    return slice(children, before.start, sentences[best]!.end)
  const chosen = parts[best] ?? children
  const [only, ...others] = chosen
  if (only?.type === 'strong' && others.every(child => child.type === 'text' && /^[\s.!?…]*$/.test(child.value))) {
    const at = parts.indexOf(chosen)
    const next = sentences[at + 1]
    // A few bold words are the name of what the next sentence says.
    return flatten(only.children).trim().split(/\s+/).length <= RUN_IN && next
      ? shorten(slice(children, sentences[at]!.start, next.end), cap)
      : shorten([...only.children, ...others], cap)
  }
  return shorten(chosen, cap)
}

/** Chinese and Japanese full stops bring their own. */
function spaceAfter(sentence: PhrasingContent[]): PhrasingContent[] {
  return /[。！？]$/.test(flatten(sentence)) ? [] : [text(' ')]
}

/** A rule with the advice that follows it, where one of the two would be shown alone. */
function adviceAt(flat: string, sentences: Sentence[], best: number, cap: number): Sentence | undefined {
  const isPair = (at: number) => {
    const [rule, advice] = [sentences[at], sentences[at + 1]]
    return rule !== undefined
      && advice !== undefined
      && rule.end - rule.start < cap / 2
      && RE_FORBIDS.test(flat.slice(rule.start, rule.end))
      && RE_ADVISES.test(flat.slice(advice.start, advice.end))
  }
  const at = [best, best - 1].find(isPair)
  return at === undefined ? undefined : { start: sentences[at]!.start, end: sentences[at + 1]!.end }
}

/** How well a sentence stands alone: the greatest worth is shown. */
function worthOf(sentence: string, children: PhrasingContent[], place: number, cap: number): number {
  return (children.some(isStressed) ? 3 : 0)
    + (place === 0 ? 1.5 : -0.05 * place)
    - (sentence.length > cap ? 8 : sentence.length > GLANCE ? 2 : 0)
    - (sentence.length < 12 ? 6 : 0)
    - (leadsOn(sentence) ? 5 : 0)
    - (pointsAway(children) ? 6 : 0)
    - (pointsElsewhere(sentence) ? 2.5 : 0)
    - (place > 0 && RE_LEANS.test(sentence) ? 1.2 : 0)
}

function isStressed(node: Nodes): boolean {
  return node.type === 'emphasis' || node.type === 'strong' || node.type === 'inlineCode'
}

/** Where a sentence may be left: before a bracket, after a comma, and before a word that begins another clause. */
const RE_PAUSE = new RegExp(`\\s\\(|[,;]\\s|\\s[:–—]\\s|\\s(?=${anyOf(pauses)}\\s)`, 'gi')

/** Cut at a word (at a character in scripts without spaces), with an ellipsis. */
export function shorten(children: PhrasingContent[], cap: number): PhrasingContent[] {
  const flat = flatten(children)
  if (flat.length <= cap)
    return children
  const cut = flat.slice(0, cap - 1)
  const clause = Math.max(...[...cut.matchAll(RE_PAUSE)].map(({ index }) => index), -1)
  const space = cut.lastIndexOf(' ')
  const open = cut.lastIndexOf('(') > cut.lastIndexOf(')') ? cut.lastIndexOf(' (') : -1
  let end = open > cap * 0.4 ? open : clause > cap * 0.5 ? clause : space > cap * 0.6 ? space : cap - 1
  if (/[\uD800-\uDBFF]/.test(flat[end - 1] ?? ''))
    end--
  return [...slice(children, 0, end), text('…')]
}
