import type { Image, List, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { isLabel, isPicture } from '../blocks.ts'
import { nameOfLanguage } from '../code/language.ts'
import { titleOfCode } from '../code/title.ts'
import { isTypedFormula } from '../formulas/typed.ts'
import { title } from '../measure/geometry.ts'
import { keySentence, leadsOn, sendsAway } from '../prose/key-sentence.ts'
import { jointOf, speaksOfAnother } from '../prose/leaning.ts'
import { capitalised, flatten, sentencesOf, slice } from '../prose/sentences.ts'
import { isParagraph, paragraph } from '../slide.ts'
import { plainText, text } from '../tree.ts'
import { anyOf } from '../words/any-of.ts'
import * as words from '../words/of-sentences.ts'
import { titleLines } from './title.ts'

/** Characters of a sentence that reads as a title, and of the least that says something. */
const MAX_TITLE = 100
const MIN_TITLE = 8
/** What a title can do without: how a sentence leans on the one before, and whom it speaks to. */
const weDo = `(?:we|you)(?:['’]ll| will| can| could| should| may)?(?: (?:${anyOf(words.helpers)}|have(?= an? )))*`
const presenting = `(?:let['’]?s|let us|here(?:['’]s| is| are)|voici|voilà|${weDo})`
const tied = `(?:${anyOf(words.tiedToSubject)}|\\p{L}+ed)[ ’']`
const RE_OPENING = new RegExp(`^(?:${anyOf(words.openings)},? +)*(?:${presenting} +(?!${tied})(?=\\p{L}))?`, 'iu')

/** What joins two sentences, and is no title by itself. */
const RE_JOINS = new RegExp(`^${anyOf(words.joints)}$`, 'i')
const RE_ENDING = /[\s.:;,。：…،؛]+$/
/** Where a sentence pauses, and the characters of a clause that says something. */
const RE_CLAUSE = /,\s+(?:and |but |so |et |mais |und |aber )?|\s+[–—(]\s*|[;:]\s+|[，；：（]/g
const MIN_CLAUSE = 18
/** What can't be the end of a title: the rest stands below. */
const RE_DANGLING = new RegExp(`\\b${anyOf(words.danglers)}$`, 'i')
/** What only says that something is to be seen: "You should see something like this". */
const shows = 'be|is|rendered|something|an?|output|prints?|looks?|gives?|returns?|shows?|produces?|similar|to|like|as'
const RE_SHOWS = new RegExp([
  '^(?:this|it|that|which|the (?:output|result|response)|its output|is|(?:be able to )?(?:see|get)) ?',
  `(?:will |should |would )?(?:(?:${shows}) )*`,
  '(?:this|that|these|follows|the following)?(?: output)?$',
].join(''), 'i')
/** A clause that needs another. */
const RE_SUBORDINATE = new RegExp(`^${anyOf(words.subordinates)}\\b`, 'i')

/** Words that only say where: what stands below them says more. */
const RE_PLACE = new RegExp(`^${anyOf(words.placeWords)}(?: [^\\s,]+){1,4}$`, 'i')

/** The subject of a sentence: up to seven words before a common verb. */
const frenchHas = 'a(?= (?:une?|des|le|la|les|pour|plus|été)\\b)'
const RE_VERB = new RegExp(`^((?:[^\\s,;:.]+ ){0,6}?[^\\s,;:.]+) (?:${anyOf(words.verbs)}|${frenchHas}) `, 'i')
const RE_CLAUSE_WITHIN = new RegExp(` ${anyOf(words.clauseWords)}(?: |$)`, 'i')
/** "We can do this" without its opening. */
const RE_HELPER = /^(?:can|could|will|would|may|might|must|should)$/i
const RE_PRONOUN = new RegExp(`^${anyOf(words.notInNames)}\\b`, 'i')

/**
 * Gives the later slides of a section titles out of what they say, where they have a sentence for it;
 * the heading then stands above it. What a question or a note says of the section is said once. `isFirstLater`:
 * the first of these goes on with a section too, and its author gives it no title.
 */
export function withOwnTitles(slides: Slide[], language: string, isFirstLater = false): Slide[] {
  const made = slides.map((slide, i) => withoutEcho(titledAt(slide, i), language))
  return made.map((slide, i) => asPiece(slide, made[slides.findIndex(other => isSameDiagram(other, slides[i]!))]))

  function titledAt(slide: Slide, i: number): Slide {
    if (i === 0)
      return (isFirstLater && readable(titled(slide, language))) || slide
    if (slide.id !== slides[0]!.id)
      return slide
    const { ask, notes, minutes, ...plan } = slide.plan
    const later = { ...slide, plan: minutes === undefined ? plan : { ...plan, minutes: 0 } }
    return readable(titled(later, language)) ?? later
  }
}

/** Whether two slides show pieces of one diagram. */
function isSameDiagram(one: Slide, other: Slide): boolean {
  const [a, b] = [one, other].map(({ slots }) => slots.flatMap(({ nodes }) => nodes).find(isPicture)?.children[0])
  const isDrawn = a?.data?.drawing !== undefined && b?.data?.drawing !== undefined
  return isDrawn && a.position !== undefined && a.position === b.position
}

/** A diagram that goes on keeps its name in front of what its next piece begins with, where both stand on a line. */
function asPiece(slide: Slide, first: Slide | undefined): Slide {
  if (!first || first === slide || plainText(first.title) === plainText(slide.title))
    return slide
  const named = { ...slide, title: [...first.title, text(': '), ...slide.title], section: first.section }
  return titleLines({ ...named, isPart: false }) === 1 ? named : slide
}

/** Words as they are compared: neither signs nor capitals count. */
function bareWords(words: string): string {
  return words.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, ' ').trim()
}

/** Whether words say the same as a title. */
export function echoes(words: string, title: PhrasingContent[]): boolean {
  const said = bareWords(plainText(title))
  return said !== '' && bareWords(words) === said
}

/** A slide whose first sentence doesn't say its title once more, where it says anything else. */
function withoutEcho(slide: Slide, language: string): Slide {
  const [first, ...others] = slide.body
  if (!first || !isParagraph(first) || isPicture(first) || first.data?.keys !== undefined)
    return slide
  const flat = flatten(first.children)
  const label = /^[^:–—]{3,80}?(?::|\s[–—])\s+/.exec(flat)?.[0]
  const [head, next] = sentencesOf(flat, language)
  const isName = label !== undefined && label.length < flat.trimEnd().length && echoes(label, slide.title)
  const start = isName
    ? label.length
    : head && echoes(flat.slice(head.start, head.end), slide.title)
      ? (next?.start ?? flat.length)
      : 0
  const isLeft = start < flat.length
  if (start === 0 || (!isLeft && others.length === 0 && slide.slots.length === 0))
    return slide
  const notes = first.data?.excerpt ? slide.notes : [...slide.notes, first]
  const body = [
    ...(isLeft ? [paragraph(capitalised(slice(first.children, start, flat.length)), first, true)] : []),
    ...others,
  ]
  const layout = body.length === 0 && slide.layout === 'picture-text'
    ? 'picture'
    : body.length === 0 && slide.layout === 'code-text'
      ? undefined
      : slide.layout
  return layout ? { ...slide, layout, body, notes } : slide
}

/** A title that would have to be cut is none. */
function readable(slide: Slide | undefined): Slide | undefined {
  return slide && titleLines(slide) <= title.maxLines ? slide : undefined
}

function titled(slide: Slide, language: string): Slide | undefined {
  const section = [...slide.section, plainText(slide.title)]
  const [first] = slide.body
  // What some code is written in isn't what it's about.
  if (first && isLabel(first) && slide.body.length + slide.slots.length > 1 && !nameOfLanguage(plainText(first))) {
    return {
      ...slide,
      title: withoutColon(first.children[0]),
      section,
      body: slide.body.slice(1),
      notes: [...slide.notes, first],
    }
  }
  const [picture] = slide.slots.flatMap(({ name, nodes }) => name === 'picture' ? nodes : [])
  // The words beside it may speak of another one.
  const shown = picture && titleOfFigure(picture)
  if (shown)
    return { ...slide, title: shown, section }
  const figure = first ?? (slide.layout === 'comparison' ? undefined : slide.slots[0]?.nodes[0])
  const own = figure && titleOfFigure(figure)
  if (own)
    return { ...slide, title: own, section }
  const bullets = first?.type === 'list' && !first.position ? first : undefined
  const words = slide.hasWordsBehind
    ? []
    : first && isParagraph(first)
      ? [first]
      : bullets
        ? bullets.children.flatMap(({ children: [head] }) => (head?.type === 'paragraph' ? [head] : []))
        : []
  // What its author wants on the slide stays there.
  for (const block of words.filter(block => block.data?.keys === undefined && !isTypedFormula(plainText(block)))) {
    const found = titleOf(block, language)
    if (!found)
      continue
    const figures = RE_PLACE.test(plainText(found.title)) ? titleOfFigures(slide) : undefined
    if (figures)
      return { ...slide, title: figures, section }
    const left = bullets
      ? withoutHead(bullets, block, found.rest)
      : found.rest ? [found.rest] : []
    const body = [...left, ...slide.body.slice(1)]
    // What stood whole on the slide alone is in the notes now.
    const notes = block.data?.excerpt ? slide.notes : [...slide.notes, block]
    const more = body.length === 0 && slide.slots.length === 0 ? another(block, slide, language) : undefined
    if (body.length === 0 && slide.slots.length === 0 && !more)
      continue
    const base = { ...slide, title: found.title, section, notes }
    // Nothing is left to stand beside the code.
    if (slide.layout === 'code-text' && body.length === 0)
      return { ...base, layout: 'code', body: slide.slots.flatMap(({ nodes }) => nodes), slots: [] }
    const layout = slide.layout === 'picture-text' && body.length === 0
      ? 'picture'
      : slide.layout === 'bullets' && body[0]?.type !== 'list'
        ? 'statement'
        : slide.layout
    return { ...base, layout, body: more ? [more] : body }
  }
  const [seen, said] = [titleOfFigures(slide), words.map(subjectOf).find(Boolean)]
  // A command without its arguments says little.
  const isBare = seen?.length === 1 && seen[0]!.type === 'inlineCode' && /^[a-z]+$/.test(seen[0]!.value)
  const named = isBare ? said ?? seen : seen ?? said
  return named && { ...slide, title: named, section }
}

/** What is left of a list of sentences when one of them is the title: a list of one is a paragraph. */
function withoutHead(list: List, head: Paragraph, rest: Paragraph | undefined): RootContent[] {
  const children = list.children.flatMap(item =>
    item.children[0] !== head ? [item] : rest ? [{ ...item, children: [rest] }] : [])
  return children.length > 1 ? [{ ...list, children }] : children.flatMap(item => item.children)
}

/** The first title that a figure gives; one of two sides can't speak for both. */
function titleOfFigures({ layout, body, slots }: Slide): PhrasingContent[] | undefined {
  return [...body, ...(layout === 'comparison' ? [] : slots.flatMap(({ nodes }) => nodes))]
    .map(titleOfFigure)
    .find(Boolean)
}

export function titleOfFigure(figure: RootContent): PhrasingContent[] | undefined {
  return figure.type === 'code'
    ? titleOfCode(figure)
    : isPicture(figure)
      ? titleOfPicture(figure.children[0])
      : undefined
}

/** What a long sentence speaks of: a name that is set apart near its beginning, else the words before its verb. */
export function subjectOf({ children }: Paragraph): PhrasingContent[] | undefined {
  if (sendsAway(children))
    return undefined
  const at = children.findIndex(({ type }) => type !== 'text')
  const name = children[at]
  const before = flatten(children.slice(0, Math.max(at, 0))).replace(RE_OPENING, '')
  // A word that is only stressed names nothing: "if it *does* say so".
  const isStressed = name?.type === 'emphasis' && /^\p{Ll}+$/u.test(plainText(name)) && before.trim() !== ''
  if (
    name
    && !isStressed
    && !RE_SUBORDINATE.test(before)
    && ['strong', 'emphasis', 'inlineCode', 'link'].includes(name.type)
    && before.length <= 24
    && isName(plainText(name))
  ) {
    return name.type === 'inlineCode' ? [name] : capitalised([text(plainText(name).replace(RE_ENDING, ''))])
  }
  const flat = flatten(children)
  const opening = RE_OPENING.exec(flat)?.[0].length ?? 0
  const subject = RE_VERB.exec(flat.slice(opening))?.[1]?.trim()
  // "A bet that you will": the subject has a sentence of its own in it.
  if (
    !subject
    || /^(?:the|an?)$/i.test(subject)
    || RE_CLAUSE_WITHIN.test(subject)
    || !isName(subject)
    || RE_PRONOUN.test(subject)
    || RE_HELPER.test(subject)
    || RE_SUBORDINATE.test(subject)
  ) {
    return undefined
  }
  // Code and formulas in it stay what they are.
  return capitalised(
    slice(children, opening + (/^(?:the|an?) /i.exec(subject)?.[0].length ?? 0), opening + subject.length).filter(
      ({ type }) => type !== 'footnoteReference',
    ),
  )
}

/** Whether words name a thing and have no sentence of their own in them. */
export function isPlainName(words: string): boolean {
  return isName(words) && !RE_CLAUSE_WITHIN.test(` ${words} `) && !RE_PRONOUN.test(words)
}

function isName(words: string): boolean {
  return words.length >= 3
    && words.length <= 60
    && /^\p{L}/u.test(words)
    && !/\.(?:png|jpe?g|gif|svg|webp|avif)$|^(?:avatar|image|picture|logo|screenshot|photo)$/i.test(words)
}

/** What a picture's words say, unless they are the name of its file. */
function titleOfPicture({ alt }: Image): PhrasingContent[] | undefined {
  const words = alt?.replace(/\s+/g, ' ').trim() ?? ''
  const found = /\p{L}{2,}\s+\p{L}/u.test(words) ? rangeOfTitle(words) : undefined
  return found && capitalised([text(words.slice(found.start, found.end))])
}

/** A name in bold without the colon at its end. */
function withoutColon(bold: PhrasingContent | undefined): PhrasingContent[] {
  const children = bold && 'children' in bold ? bold.children : []
  return slice(children, 0, flatten(children).replace(RE_ENDING, '').length)
}

/** What stands in bold before a sentence and names no more than its kind. */
const RE_KIND = new RegExp(`^${anyOf(words.kinds)}$`, 'i')

/** The first sentence of a paragraph as a title, or what of it says the most, and what is left of the paragraph. */
function titleOf(given: Paragraph, language: string): { title: PhrasingContent[], rest?: Paragraph } | undefined {
  const [bold, after, ...others] = given.children
  const name = bold?.type === 'strong' ? withoutColon(bold) : []
  const isNamed = name.length > 0
    && flatten(name).length <= MAX_TITLE
    && (after?.type === 'break'
      || (after?.type === 'text' && (/^\s*[:：]/.test(after.value) || /[:：.]\s*$/.test(flatten([bold!])))))
  const rest = isNamed
    ? paragraph(
        [...(after!.type === 'text' ? [text(after!.value.replace(/^[\s:：]+/, ''))] : []), ...others],
        given,
        true,
      )
    : given
  const isKind = RE_KIND.test(plainText(name))
  if (isNamed && !isKind && plainText(rest) !== '')
    return { title: name, rest: { ...rest, children: capitalised(rest.children) } }
  const block = isKind ? rest : given
  if (sendsAway(block.children))
    return undefined
  const flat = flatten(block.children)
  const [head, next] = sentencesOf(flat, language)
  // What begins with a small letter goes on with the sentence before a formula or a piece of code.
  const found = head && !goesOn(slice(block.children, head.start, head.end))
    ? rangeOfTitle(flat.slice(head.start, head.end))
    : undefined
  if (!head || !found)
    return undefined
  const title = capitalised(
    slice(block.children, head.start + found.start, head.start + found.end).filter(
      ({ type }) => type !== 'footnoteReference' && type !== 'break',
    ),
  )
  const [only, ...more] = title
  return {
    title: more.length === 0 && (only?.type === 'emphasis' || only?.type === 'strong') ? only.children : title,
    rest: next && paragraph(slice(block.children, next.start, flat.length), block, true),
  }
}

/** Whether words go on with a sentence: they begin with a small letter. The name of a command is none. */
function goesOn([first]: PhrasingContent[]): boolean {
  return first !== undefined && first.type !== 'inlineCode' && /^\p{Ll}/u.test(flatten([first]))
}

/** The main clause of a sentence, as a title. */
export function mainClause(children: PhrasingContent[]): PhrasingContent[] | undefined {
  const flat = flatten(children)
  const found = goesOn(children) ? undefined : rangeOfTitle(flat)
  return found
    && capitalised(
      slice(children, found.start, found.end).filter(({ type }) => type !== 'footnoteReference' && type !== 'break'),
    )
}

/** Characters of words; one of Chinese or Japanese says as much as two letters. */
function extentOf(words: string): number {
  return words.length
    + (words.match(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/gu)?.length ?? 0)
}

/** Whether each bracket that words open or close has its other half in them. */
function isClosed(words: string): boolean {
  return [
    ['(', ')'],
    ['[', ']'],
    ['«', '»'],
    ['“', '”'],
  ].every(([open, close]) => words.split(open!).length === words.split(close!).length)
}

/** The part of a sentence that is its title: the whole, but for how it opens and ends, else its main clause. */
function rangeOfTitle(sentence: string): { start: number, end: number } | undefined {
  if (speaksOfAnother(sentence))
    return undefined
  const opening = Math.max(jointOf(sentence), RE_OPENING.exec(sentence)?.[0].length ?? 0)
  const end = sentence.replace(RE_ENDING, '').length
  const isGood = ({ start, end }: { start: number, end: number }) =>
    !RE_JOINS.test(sentence.slice(start, end))
    && !RE_SHOWS.test(sentence.slice(start, end))
    && extentOf(sentence.slice(start, end)) <= MAX_TITLE
    && extentOf(sentence.slice(start, end)) >= MIN_TITLE
    && /^[\p{L}\p{N}“"«¿¡]/u.test(sentence.slice(start, end))
    && isClosed(sentence.slice(start, end))
    && !RE_DANGLING.test(sentence.slice(start, end))
  const whole = { start: opening, end }
  if (isGood(whole))
    return opening === 0 && leadsOn(sentence.replace(/:$/, '')) ? undefined : whole
  const clauses: { start: number, end: number }[] = []
  let from = opening
  for (const { 0: mark, index } of [...sentence.matchAll(RE_CLAUSE), { 0: '', index: end }]) {
    clauses.push({ start: from, end: index })
    from = index + mark.length
  }
  return clauses.find(
    clause =>
      isGood(clause)
      && extentOf(sentence.slice(clause.start, clause.end)) >= MIN_CLAUSE
      && !RE_SUBORDINATE.test(sentence.slice(clause.start, clause.end)),
  )
}

/** Another sentence of the paragraph whose only one on the slide has become the title. */
function another(block: Paragraph, { notes }: Slide, language: string): Paragraph | undefined {
  const whole = notes.find(
    (note): note is Paragraph => isParagraph(note) && note.data?.order === block.data?.order && !note.data?.excerpt,
  )
  if (!whole)
    return undefined
  const shown = flatten(block.children).trim()
  const flat = flatten(whole.children)
  const others = sentencesOf(flat, language).filter(
    ({ start, end }) => flat.slice(start, end) !== shown && !leadsOn(flat.slice(start, end)),
  )
  const after = others.find(({ start }) => start > flat.indexOf(shown)) ?? others[0]
  return after && paragraph(keySentence(slice(whole.children, after.start, after.end), language), block, true)
}
