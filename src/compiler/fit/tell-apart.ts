import type { Code, List, ListItem, Paragraph, PhrasingContent, RootContent, Table } from 'mdast'
import type { Slide } from '../slide.ts'
import { isPicture } from '../blocks.ts'
import { nameOfLanguage } from '../code/language.ts'
import { setFormula } from '../formulas/tex.ts'
import { capitalised, flatten, sentencesOf, slice } from '../prose/sentences.ts'
import { isParagraph } from '../slide.ts'
import { plainText, text } from '../tree.ts'
import { anyOf } from '../words/any-of.ts'
import { beforeTopics, noTopics } from '../words/of-clauses.ts'
import { echoes, isPlainName, mainClause, subjectOf, titleOfFigure } from './part-titles.ts'

/** What a picture is called that shows what the slide before it says. */
const pictureWord: Record<string, string> = {
  en: ' in a picture',
  fr: ' en image',
  de: ' im Bild',
  es: ' en una imagen',
  it: ' in un’immagine',
  pt: ' numa imagem',
  nl: ' in beeld',
}
/** "lines" before two numbers; a comma does in any other language. */
const linesWord: Record<string, string> = {
  en: 'lines ',
  fr: 'lignes ',
  de: 'Zeilen ',
  es: 'líneas ',
  it: 'righe ',
  pt: 'linhas ',
  nl: 'regels ',
}
/** Characters of a row's or an item's name in a title. */
const LONGEST_NAME = 60
/** The same of a formula, in em. */
const WIDEST_FORMULA = 14

/**
 * Gives slides of one section that are called alike titles that tell them apart, where what they show has one:
 * what a sentence speaks of, the first row of a table, the language or the lines of some code.
 * The first keeps its title; a slide that nothing tells apart keeps it too.
 * @param slides of the whole deck
 * @param language the deck's
 * @param hasRoom whether a slide has room for another title
 */
export function toldApart(
  slides: Slide[],
  language: string,
  hasRoom: (slide: Slide, title: PhrasingContent[]) => boolean,
): Slide[] {
  const nameOf = (id: string, title: PhrasingContent[]) => `${id}\n${plainText(title).toLowerCase()}`
  const own = new Set(slides.map(({ id, title }) => nameOf(id, title)))
  const taken = new Set<string>()
  return slides.map((slide) => {
    // Its own words in small above a quotation would say it twice.
    if (slide.layout === 'quote')
      return slide
    const nameIn = (title: PhrasingContent[]) => nameOf(slide.id, title)
    const isFree = (title: PhrasingContent[]) => !taken.has(nameIn(title)) && !own.has(nameIn(title))
    const isAlone = !taken.has(nameIn(slide.title))
    const found = isAlone
      ? undefined
      : candidates(slide, language).find(title => isFree(title) && hasRoom(slide, title) && !isSaid(slide, title))
    const title = found ?? slide.title
    taken.add(nameIn(title))
    if (!found)
      return slide
    // What is no longer called as its section stands under it.
    const heading = plainText(slide.title)
    const isLonger = plainText(title).startsWith(heading)
    return { ...slide, title, section: isLonger ? slide.section : [...slide.section, heading] }
  })
}

/**
 * Whether a paragraph or an item of the slide says just what a title would;
 * a sentence that its author has chosen, whether it says a clause of that.
 */
function isSaid({ body }: Slide, title: PhrasingContent[]): boolean {
  const words = plainText(title).toLowerCase()
  const isClause = words.length > LONGEST_NAME / 2
  return (
    body.some(
      block =>
        isParagraph(block)
        && block.data?.keys !== undefined
        && isClause
        && plainText(block).toLowerCase().includes(words),
    )
    || body
      .flatMap(block => (block.type === 'list' ? block.children : [block]))
      .some(block => block.type !== 'code' && echoes(plainText(block), title))
  )
}

function candidates(slide: Slide, language: string): PhrasingContent[][] {
  const body = slide.hasWordsBehind ? slide.body.filter(block => !isParagraph(block)) : slide.body
  const blocks = [...body, ...slide.slots.flatMap(({ nodes }) => nodes)]
  const code = blocks.find((block): block is Code => block.type === 'code')
  const table = blocks.find((block): block is Table => block.type === 'table')
  const row = table && nameOfRow(table)
  const list = blocks.find((block): block is List => block.type === 'list')
  const more = (words: string | undefined) => words ? [[...slide.title, text(words)]] : []
  const part = code?.data?.part
  const goesOn = part !== undefined && part.first > 1
  return [
    // One of two sides can't speak for both.
    ...(goesOn ? [] : labelled(slide.layout === 'comparison' ? body : blocks, slide.title)),
    ...(code && !goesOn ? more(after(' – ', nameOfLanguage(code.lang ?? ''))) : []),
    ...blocks.map(titleOfFigure).filter(title => title !== undefined),
    ...(row ? [...more(`: ${row}`), [text(row)]] : []),
    ...(list ? titlesOfItems(list.children, language) : []),
    ...blocks
      .flatMap(block => (block.type === 'blockquote' ? (block.children as RootContent[]) : [block]))
      .filter(isParagraph)
      .filter(block => !isPicture(block))
      .flatMap(block => titlesOfWords(block, language)),
    ...blocks.flatMap(leftSide).flatMap(sign => [[...slide.title, text(': '), ...sign], sign]),
    ...(slide.hasWordsBehind ? more(after(': ', namesOfSides(slide))) : []),
    // The article's own words; never what is for the speaker alone.
    ...slide.notes.filter(isParagraph)
      .filter(({ data }) => !data?.missing && !data?.told && !data?.private)
      .flatMap(block => titlesOfWords(block, language)),
    ...(slide.layout === 'comparison' ? more(after(': ', wordsOfSide(slide))) : []),
    ...(isPictured(slide) ? more(pictureWord[language.split('-')[0]!]) : []),
    ...(goesOn ? more(`, ${linesWord[language.split('-')[0]!] ?? ''}${part.first}–${part.last}`) : []),
    ...(list?.ordered && list.start
      ? more(list.children.length === 1 ? ` ${list.start}` : ` ${list.start}–${list.start + list.children.length - 1}`)
      : []),
  ]
}

/** What stands above each of two sides, without its number. */
function namesOfSides({ slots }: Slide): string | undefined {
  const names = slots
    .map(({ nodes: [head] }) => (head?.type === 'heading' ? plainText(head).replace(/^\d+\. /, '') : ''))
    .filter(Boolean)
  return names.length === 2 && names.join().length <= LONGEST_NAME ? names.join(', ') : undefined
}

/** What the first of two sides says below its name, where that is a few words. */
function wordsOfSide({ slots: [side] }: Slide): string | undefined {
  const words = plainText(side?.nodes.slice(1) ?? [])
  return words !== '' && words.length <= LONGEST_NAME / 2 ? words : undefined
}

function isPictured({ layout }: Slide): boolean {
  return layout === 'picture' || layout === 'picture-text'
}

function after(sign: string, words: string | undefined): string | undefined {
  return words && `${sign}${words}`
}

/** "Python" above a piece of code, say: a word or two that stand for themselves. */
function labelled([first, next]: RootContent[], title: PhrasingContent[]): PhrasingContent[][] {
  const label = first && next && next.type !== 'math' && (isParagraph(first) || first.type === 'heading')
    ? plainText(first).replace(/[:：]$/, '')
    : ''
  return /^\p{L}/u.test(label) && label.length <= 24 && !/[.!?]$/.test(label) && label !== plainText(title)
    ? [[...title, text(` – ${label}`)]]
    : []
}

/**
 * The first cell that says something of a table's first row, or of its second column where the first is the same on
 * both.
 */
function nameOfRow({ children: [head, first] }: Table): string | undefined {
  const isRepeated = first?.children[0]?.data?.excerpt
  const cell = isRepeated ? head?.children[1] : first?.children.find(cell => plainText(cell) !== '')
  const words = cell && plainText(cell)
  return words && words.length <= LONGEST_NAME && /\p{L}{2}/u.test(words) ? words : undefined
}

function titlesOfItems(items: ListItem[], language: string): PhrasingContent[][] {
  return items
    .slice(0, 3)
    .flatMap(({ children: [head] }) =>
      head?.type === 'paragraph' ? [...shortWhole(head), ...titlesOfWords(head, language)] : [])
}

/** An item of a few words is a title as it stands. */
function shortWhole(block: Paragraph): PhrasingContent[][] {
  const words = plainText(block)
  return words.length >= 4 && words.length <= LONGEST_NAME && !/[:：,;]$/.test(words) && /\p{L}/u.test(words)
    ? [slice(block.children, 0, flatten(block.children).replace(/[\s.。]+$/, '').length)]
    : []
}

/** What a paragraph's sentences speak of, and their main clauses. */
function titlesOfWords(block: Paragraph, language: string): PhrasingContent[][] {
  const flat = flatten(block.children)
  const sentences = sentencesOf(flat.slice(0, 2000), language)
    .slice(0, 4)
    .map(({ start, end }) => slice(block.children, start, end))
  const subjects = sentences.map(children => subjectOf({ ...block, children }))
  return [...subjects, ...sentences.map(mainClause), ...sentences.map(fieldOf)].filter(title => title !== undefined)
}

/** Of what a sentence speaks that begins so: "For pods without a limit, …". */
const RE_FIELD = new RegExp(`^(?!\\S+ ${anyOf(noTopics)}\\b)${anyOf(beforeTopics)} ((?:\\S+ ){1,6}?\\S+), `, 'i')

function fieldOf(children: PhrasingContent[]): PhrasingContent[] | undefined {
  const flat = flatten(children)
  const [opening, field] = RE_FIELD.exec(flat) ?? []
  const start = opening ? opening.length - 2 - field!.length : 0
  return field && isPlainName(field) && slice(children, start, start + field.length)[0]?.type === 'text'
    ? capitalised(slice(children, start, start + field.length))
    : undefined
}

/** What a formula defines: the left of its first sign of equality, set as it is there. */
function leftSide(block: RootContent): PhrasingContent[][] {
  if (block.type !== 'math')
    return []
  const value = block.value.replace(/^\s*\\begin\{(?:aligned|align\*?|split|gathered)\}/, '')
  let depth = 0
  const end = [...value.replace(/\\stackrel\{\?\}\{=\}/, '=')].findIndex((char, at) => {
    depth += char === '{' ? 1 : char === '}' ? -1 : 0
    return depth === 0 && char === '=' && value[at - 1] !== '\\'
  })
  const tex = end < 0 ? '' : value.slice(0, end).replace(/\\displaystyle|&/g, '').trim()
  const set
    = tex === '' || /\\begin|\\\\/.test(tex) ? undefined : setFormula({ tex, isDisplay: false, source: '' }, new Map())
  return set && set.words !== '' && set.width <= WIDEST_FORMULA
    ? [[{ type: 'inlineMath', value: set.tex, data: set }]]
    : []
}
