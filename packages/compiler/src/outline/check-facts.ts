/** Compares the numbers, names, quotations, code and links of a slide with the article. Meaning isn't checked. */
import type { Code, Nodes } from 'mdast'
import type { Article } from '../model/article.ts'
import type { FoundNumber } from '../text/prose/numbers.ts'
import type { SlideLink } from './article-links.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import type { SlideLine } from './slide-lines.ts'
import type { UnknownName } from './unknown-names.ts'
import type { FactProblem } from './unverified-facts.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { findNumbers, isLooselySpelled, isSameNumber, listLeadingNumbers } from '../text/prose/numbers.ts'
import { findTranslatedNumbers, isSameTranslatedNumber, mayBeInWords } from '../text/prose/translated-numbers.ts'
import { countWords, foldText, listStems } from '../text/prose/words.ts'
import { indexArticleLinks, listUrlNumbers, normalizeUrl } from './article-links.ts'
import { describeCitation } from './citations.ts'
import { countsNamedItems, createSeriesRemover, createStepRemover, findAxisTicks, findStepBadges } from './counting.ts'
import {
  createNameFormTest,
  createNamePattern,
  createProperNameTest,
  findIdentifiers,
  findProperNames,
  flattenSubscripts,
  listSuffixes,
} from './find-names.ts'
import { isDatePart } from './is-date-part.ts'
import { quoteSentence } from './quote-sentence.ts'
import { isDiagram, listDrawingLines, RE_PART_COUNTER } from './slide-lines.ts'
import { isShell, normalizeCode, RE_CUT, splitCode, splitLabel } from './split-code.ts'
import { isSameLanguage } from './translation.ts'

/** A slide's content, and the sources to check it against. */
export interface SlideClaims {
  lines: SlideLine[]
  passage: readonly CitableBlock[]
  /** The text of its `adds:` comments. */
  additions: string
  /** Numbers that the slide may state because they count its items. */
  counts: number[]
  /** Its picture may take its labels from a figure, which can't be read. */
  mayRedrawFigure?: boolean
  warn: (problem: FactProblem) => void
}

/** The facts that a slide's check leaves to its caller, because they are reported together. */
export interface UnconfirmedFacts {
  names: UnknownName[]
  /** The labels of a picture that may redraw a figure, each once per outline. */
  labels: string[]
  /** The names, quotations and numbers that the article may have in its own language. */
  translated: string[]
}

interface FactCheckerOptions {
  /** The outline's, which may differ from the article's. */
  language: string
  /** The text of all `adds:` comments. A name in it is declared for every slide. */
  allAdditions: string
}

/** How a message refers to a fact. */
const FACT_LABELS = {
  'code-not-in-source': (code: string) => `\`${code}\``,
  'name-not-in-source': (name: string) => (/^https?:/i.test(name) ? `the link ${name}` : `"${name}"`),
  'number-not-in-source': (number: string) => `"${number}"`,
  'quote-not-in-source': (quotation: string) => `the quotation "${quotation}"`,
}
type FactCode = keyof typeof FACT_LABELS

const RE_QUOTATION = /"([^"]+)"|[“„]([^“”„]+)[”“]|«([^«»]+)»|「([^「」]+)」/g

/** Such as `HTTP/2` or `GPT-4`. */
const RE_NUMBERED_NAME = /(?<!\p{L})\p{Lu}\p{L}*[/-]\d+(?:\.\d+)*/gu
/** Such as `DB-4`, `node-2` or `GPT-4o`, but also `mid-2024`. */
const RE_HYPHENATED_NUMBER = /(?<![\p{sc=Latin}\d_])([A-Za-z]\w*)-(\d+(?:\.\d+)*[A-Za-z]*)/gu
/** The number after one of these is a quantity or a date. */
const RE_MODIFIER = /^(?:top|bottom|sub|under|over|pre|post|early|mid|late|mi)$/i
/** Such as `404.html`, `api/v2` or `node-2`. */
const RE_FILE_NAME = /\S*\.[a-z]\S*|(?<!\S)[a-z~./][\w.]*[/_-]\S*/gi
/** Such as "Option 2" or "v2: cached". */
const RE_NUMBERED_TITLE = /^\p{L}+ ?#?\d(?=$|\s?[:(–—])/u
/** As in `stack[0]` and `grid[1][2]`, or alone above a cell. */
const RE_INDEX = /(?<=[\p{L}\d_\]])\[-?\d+\]|^\[\d\d?\]$/gu
/** Unlike other identifiers, these are translated: the EU is "UE" in French. */
const RE_ACRONYM = /^[A-Z][A-Z.]+[es]?$/
/** Inline code with a bracket or a comma is also compared as code. */
const RE_CALL = /[([{,]/
const RE_HALF = / (?:and a half|et demi|y medi)/
/** A name that this many blocks use is known throughout the article. */
const MIN_NAME_USES = 3
/** Up to this number, a word without a unit usually counts what the author has just listed. */
const MAX_COUNTING_WORD = 4
/** A speaker also puts terms and short phrases in quotation marks. */
const MIN_SPOKEN_QUOTATION_WORDS = 5

/** Whether two texts share a word, other than a number or a short one. */
function areRelated(text: string, other: string): boolean {
  const stems = listStems(other)
  return [...listStems(text)].some(stem => /^\p{L}{4}|^\p{sc=Han}/u.test(stem) && stems.has(stem))
}

/** A question in a script is usually one that the audience might ask. */
function isSpokenQuotation(text: string): boolean {
  return countWords(text) >= MIN_SPOKEN_QUOTATION_WORDS && !/[?？]/.test(text)
}

function findQuotations({ text, isQuoted, isSpoken }: SlideLine): string[] {
  const quotations = isQuoted ? [text] : [...text.matchAll(RE_QUOTATION)].map(match => match.slice(1).join(''))
  return quotations
    .filter(quotation => !isSpoken || isSpokenQuotation(quotation))
    .flatMap(quotation => quotation.split(RE_CUT))
    .filter(foldText)
}

function listWebLinks(node: Nodes): string[] {
  return findNodes(node, 'link').flatMap(({ url }) => (/^https?:/i.test(url) ? [url] : []))
}

/** Names the passage's closest number too, preferably one with the same unit. */
function describeDrawnNumber(number: FoundNumber, cited: FoundNumber[]): string {
  const getDistance = ({ value }: FoundNumber) => Math.abs(Number.parseFloat(value) - Number.parseFloat(number.value))
  const candidates = cited.filter(other => !isPronoun(other)).sort((a, b) => getDistance(a) - getDistance(b))
  const closest = candidates.find(({ unit }) => unit === number.unit) ?? candidates[0]

  const problem = `"${number.text}" is not in the cited text${closest ? `, whose closest number is "${closest.text}"` : ''}`
  return `${problem}. Correct it or, if you read it from a figure, declare it with <!-- adds: ${number.text} -->`
}

/** "One" is usually an article or a pronoun. */
function isPronoun({ isSpelled, value }: FoundNumber): boolean {
  return isSpelled && ['0', '1'].includes(value)
}

function isCountingWord({ isSpelled, unit, value }: FoundNumber): boolean {
  return isSpelled && unit === undefined && !value.includes('.') && Number(value) <= MAX_COUNTING_WORD
}

function memoize<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const cache = new Map<Key, Value>()
  return key => {
    const value = cache.get(key) ?? compute(key)
    cache.set(key, value)
    return value
  }
}

/** Creates the check for the slides of one outline, in their order. It warns about every fact that it doesn't return. */
export function createFactChecker(
  article: CitedArticle,
  { tree, report }: Article,
  { language, allAdditions }: FactCheckerOptions,
): (slide: SlideClaims) => UnconfirmedFacts {
  const { title, meta, blocks } = article
  const byline = [title, meta.subtitle, meta.description, meta.site, ...meta.authors].join('\n')
  const date = meta.date ?? ''
  const titles = findNodes(tree, 'heading').map(heading => toPlainText(heading).trim())
  const wholeText = [byline, date, ...blocks.map(({ fullText }) => fullText)].join('\n')
  const isTranslation = !isSameLanguage(language, article.language)
  const readNumbers = isTranslation ? findTranslatedNumbers : findNumbers
  const isSame = isTranslation ? isSameTranslatedNumber : isSameNumber
  const getNumbers = memoize((text: string) => readNumbers(text, article.language))
  const getKey = memoize(foldText)
  const getCode = memoize(normalizeCode)
  const getNameTest = memoize((text: string) => createProperNameTest(text, article.language))
  const isUsedThroughout = memoize((name: string) => {
    const pattern = createNamePattern(name)
    return blocks.filter(({ fullText }) => pattern.test(fullText)).length >= MIN_NAME_USES
  })
  const hasNameForm = createNameFormTest(wholeText)
  const articleLinks = indexArticleLinks(blocks)
  const numberedPrefixes = new Set([...wholeText.matchAll(RE_HYPHENATED_NUMBER)].map(match => match[1]!.toLowerCase()))
  const listedLabels = new Set<string>()
  const removeSeries = createSeriesRemover(titles, wholeText)
  const citedCode = new Set<string>()
  let stepBadges: SlideLine[] = []

  const isDeclared = (name: string) => createNamePattern(name).test(allAdditions)

  /** Lists the numbers that a link's text takes from its URL, or from the article's link to the same page. */
  function listLinkNumbers(link: SlideLink): string[] {
    const repeated = readNumbers(link.text, language).filter(({ value, unit }) =>
      getNumbers(link.articleText).some(known => known.value === value && known.unit === unit),
    )
    const inUrl = listUrlNumbers(link)
    return [...inUrl, ...repeated.map(({ text }) => text).filter(text => !inUrl.includes(text))]
  }

  return ({ lines, passage, additions, counts, mayRedrawFigure, warn }) => {
    const drawn = passage.flatMap(({ node, first }) => listDrawingLines(node, first)).map(({ text }) => text)
    const texts = [
      ...new Set([
        byline,
        date,
        additions,
        ...drawn,
        ...passage.flatMap(({ fullText, headings }) => [fullText, ...headings]),
      ]),
    ]
    const unconfirmed: UnconfirmedFacts = { names: [], labels: [], translated: [] }
    const joinPassage = () => passage.map(({ text }) => text).join('\n')
    const removeSteps = createStepRemover(lines, texts)
    stepBadges = findStepBadges(lines, stepBadges)
    const ticks = findAxisTicks(lines, language)

    // A passage without code of its own may discuss an earlier slide's. The cover's passage is the whole article.
    const codeBlocks = passage.flatMap(({ node }) => findNodes(node, 'code')).filter(node => !isDiagram(node))
    const earlierCode = codeBlocks.length === 0 ? [...citedCode] : []
    const citesShell = codeBlocks.length > 0 && codeBlocks.every(isShell)
    if (passage !== blocks) codeBlocks.forEach(({ value }) => citedCode.add(value))

    /** Warns unless the passage has the fact, and says where else the article has it, if that is likely to be meant. */
    const requireFact = (
      code: FactCode,
      fact: string,
      place: SlideLine,
      isIn: (text: string) => boolean,
      isLikely = isIn,
    ) => {
      const label = FACT_LABELS[code](fact)
      if (texts.some(isIn) || (code === 'quote-not-in-source' && isIn(joinPassage()))) return
      if (code === 'name-not-in-source' && isIn(allAdditions)) return
      if (code === 'code-not-in-source' && earlierCode.some(isIn)) return
      if (mayRedrawFigure && place.isDiagram) {
        if (!listedLabels.has(label)) unconfirmed.labels.push(label)
        listedLabels.add(label)
        return
      }

      const { line, file } = place
      const others = blocks.filter(({ fullText }) => isIn(fullText))
      const other = others.find(({ fullText }) => isLikely(fullText))
      const missing = `is not in the ${others.length > 0 ? 'cited passage' : 'article'}`
      if (other && code === 'code-not-in-source') {
        const fix = `If you mean that code, ${describeCitation(other, blocks)}`
        return warn({ fact, code, message: `${label} ${missing}, but ${other.place}. ${fix}`, line, file })
      }

      // Citing the other block would also silence a real error, so the author must see what it says.
      const elsewhere = other && `${quoteSentence(other, isIn, article.language)} ${other.place}`
      const message = other
        ? `${label} ${missing}. Correct it, unless you mean ${elsewhere}. In that case, ${describeCitation(other, blocks)}`
        : `${label} ${missing}. Correct it, or declare it with <!-- adds: … -->`
      const problem = other ? `${missing}, but in ${elsewhere}` : missing

      if (code === 'name-not-in-source') unconfirmed.names.push({ label, problem, message, place })
      else warn({ fact, code, message, line, file })
    }
    /** Like `requireFact`, for words that a translation changes. */
    const requireWording: typeof requireFact = (code, fact, place, isIn) => {
      if (!isTranslation) requireFact(code, fact, place, isIn)
      else if (![...texts, allAdditions].some(isIn)) unconfirmed.translated.push(FACT_LABELS[code](fact))
    }
    const listShownNumbers = () => lines.flatMap(({ text }) => readNumbers(text, language))
    const isAdded = (number: FoundNumber) => readNumbers(additions, language).some(added => isSame(number, added))
    const isExempt = (number: FoundNumber) =>
      isPronoun(number) ||
      isCountingWord(number) ||
      (number.unit === undefined && counts.includes(Number(number.value))) ||
      isAdded(number)

    /** A number that the passage doesn't give is part of a name after an identifier, or a word that the article numbers. */
    function isNumberedName(prefix: string, suffix: string): boolean {
      const [number] = readNumbers(suffix, language)
      if (!number || isAdded(number) || RE_MODIFIER.test(prefix)) return false
      if (isDeclared(`${prefix}-${suffix}`)) return true

      const hasNumber = (text: string) => getNumbers(text).some(known => isSame(number, known))
      // Beside DB-7, an unrelated 4 doesn't confirm DB-4.
      if (numberedPrefixes.has(prefix.toLowerCase()))
        return !texts.flatMap(text => listSuffixes(prefix, text)).some(hasNumber)

      const hasBothParts =
        createNamePattern(prefix).test(`${wholeText}\n${additions}`) && (isExempt(number) || texts.some(hasNumber))
      return findIdentifiers(prefix).length > 0 && !hasBothParts
    }

    function splitNumberedNames(text: string): { prose: string; names: string[] } {
      const names: string[] = []
      const prose = text.replace(RE_HYPHENATED_NUMBER, (name, prefix: string, suffix: string) => {
        if (!isNumberedName(prefix, suffix)) return name
        names.push(name)
        return ''
      })
      return { prose, names }
    }

    /** Whether number words may put the passage's number in another way, as "five and a half" does "5 min 30 s". */
    function mayBeReworded(number: FoundNumber): boolean {
      const cited = texts.flatMap(getNumbers)
      const leading = cited.flatMap(known => listLeadingNumbers(known, article.language))
      const [whole] = RE_HALF.test(number.text) ? listLeadingNumbers(number, language) : []

      return (
        isLooselySpelled(number, language) ||
        leading.some(known => isSame(number, known)) ||
        cited.some(known => whole && isSame(whole, known))
      )
    }

    function checkNumbers(prose: string, line: SlideLine): void {
      const linkNumbers = articleLinks.listSlideLinks(line.node).flatMap(listLinkNumbers)

      const withoutNames = prose.replace(RE_NUMBERED_NAME, name =>
        isUsedThroughout(name) || isDeclared(name) ? '' : name,
      )
      const claimed = line.isDiagram ? withoutNames.replace(RE_INDEX, '[]') : withoutNames
      for (const number of readNumbers(claimed, language)) {
        if (linkNumbers.includes(number.text)) {
          // The same number outside the link is a claim.
          linkNumbers.splice(linkNumbers.indexOf(number.text), 1)
          continue
        }

        const isIn = (other: string) => getNumbers(other).some(known => isSame(number, known))
        const isConfirmed = texts.some(text => text !== date && isIn(text))
        if (isExempt(number) || isConfirmed || countsNamedItems(number, prose, passage, article.language)) continue
        if (isIn(date)) {
          const message = `"${number.text}" is not in the cited passage, and only matches the article's date. Correct it, or declare it with <!-- adds: … -->`
          if (!isDatePart(number, prose, language)) report.notify(line.line, message, 'number-only-in-date', line.file)
          continue
        }
        if (isTranslation && mayBeInWords(number, listShownNumbers(), joinPassage(), article.language)) {
          unconfirmed.translated.push(`"${number.text}"`)
          continue
        }
        if (mayRedrawFigure && line.isDiagram) {
          report.notify(
            line.line,
            describeDrawnNumber(number, getNumbers(joinPassage())),
            'number-in-drawing',
            line.file,
          )
          continue
        }

        if (mayBeReworded(number)) {
          const message = `"${number.text}" is not in the cited passage. Correct it, or declare it with <!-- adds: … -->`
          report.notify(line.line, message, 'number-not-in-source', line.file)
          continue
        }

        // A small number without its unit is in many passages.
        const isLikely = (other: string) =>
          number.value.length > 2 ||
          getNumbers(other).some(known => isSame(number, known) && known.unit && number.unit) ||
          areRelated(prose.replace(number.text, ''), other)
        requireFact('number-not-in-source', number.text, line, isIn, isLikely)
      }
    }

    function checkProse(text: string, line: SlideLine): void {
      const { prose, names } = splitNumberedNames(articleLinks.removeUrls(text).replace(RE_PART_COUNTER, ''))
      checkNumbers(prose, line)

      const links = articleLinks.listSlideLinks(line.node)
      const inlineCode = findNodes(line.node, 'inlineCode').flatMap(({ value }) => value.split(RE_CUT))
      const identifiers = [...inlineCode, ...names, ...findIdentifiers(prose)]
      for (const name of identifiers.map(name => name.trim()).filter(foldText)) {
        const pattern = createNamePattern(name)
        const [call] = RE_CALL.test(name) ? splitCode(name, citesShell) : []
        const isIn = (other: string) =>
          pattern.test(other) ||
          call?.pattern.test(getCode(other)) ||
          (line.isDiagram && pattern.test(flattenSubscripts(other)))
        const isInLink = links.some(link => isIn(link.text) && isIn(link.articleText))
        const requireName = RE_ACRONYM.test(name) && !inlineCode.includes(name) ? requireWording : requireFact
        if (!isInLink && !texts.some(isIn) && !isUsedThroughout(name))
          requireName('name-not-in-source', name, line, isIn)
      }
      // A slide may name who or what the whole article is about.
      for (const name of findProperNames(prose, language)) {
        const isIn = (other: string) => getNameTest(other)(name)
        if (!isIn(wholeText) && !hasNameForm(name)) requireWording('name-not-in-source', name, line, isIn)
      }
    }

    function checkCode({ value, lang }: Code, place: SlideLine): void {
      // A code block starts below its fence.
      const firstLine = place.isDiagram ? place.line : place.line + 1
      const locate = (offset: number): SlideLine => ({ ...place, line: firstLine + offset })

      const rows = (lang === 'diff' ? value.replace(/^[+-]/gm, '') : value).split('\n')
      const parts = rows.map(row => splitLabel(row, lang?.toLowerCase() ?? ''))
      parts.forEach(
        ({ label }, offset) => label && checkProse(label.replace(/^(?:step )?\d\d?[.):] /i, ''), locate(offset)),
      )

      const isShellCode = lang ? isShell({ lang }) : citesShell
      for (const { text, offset, pattern } of splitCode(parts.map(({ code }) => code).join('\n'), isShellCode))
        requireFact('code-not-in-source', text, locate(offset), other => pattern.test(getCode(other)))
    }

    for (const line of lines.filter(line => !stepBadges.includes(line) && !ticks.includes(line))) {
      const { node } = line
      if (node.type === 'code' && !isDiagram(node)) {
        checkCode(node, line)
        continue
      }
      if (line.isCodeTitle) {
        // It is free to name a file, a language or a tool.
        checkNumbers(removeSteps(line).replace(RE_FILE_NAME, '').replace(RE_NUMBERED_TITLE, ''), line)
        continue
      }
      checkProse(removeSeries(removeSteps(line)), line)
      for (const url of listWebLinks(node).filter(url => !articleLinks.has(url))) {
        const isIn = (other: string) => other.toLowerCase().includes(normalizeUrl(url))
        if (!isIn(wholeText)) requireFact('name-not-in-source', url, line, isIn)
      }
      for (const quotation of line.isDiagram ? [] : findQuotations(line)) {
        const key = foldText(quotation)
        requireWording('quote-not-in-source', quotation.trim(), line, other => getKey(other).includes(key))
      }
    }
    return unconfirmed
  }
}
