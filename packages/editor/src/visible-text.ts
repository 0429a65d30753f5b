import type { SourcePassage, SourceRange } from '#compiler/source'
import { computed } from 'vue'
import { buildWordPattern, contextDependentOpenings } from '#compiler/utils'
import { parseSizeError } from '#unfold'
import { missingFontName } from './apply-branding.ts'
import { invalidDiagrams } from './article-state.ts'
import { translate } from './i18n.ts'
import { toAlphanumeric, toSearchFragments } from './normalize-text.ts'
import { deck } from './slidev-client.ts'

const RE_COMMENT = /<!--[\s\S]*?-->/g

function htmlToText(html: string): string {
  const template = document.createElement('template')
  template.innerHTML = html.replaceAll(/<annotation[\s\S]*?<\/annotation>/g, '')
  template.content.querySelectorAll('sup.footnote').forEach(number => number.remove())
  return template.content.textContent ?? ''
}

/** The normalized text of each slide, with its source lines. */
const slideTexts = computed(() =>
  (deck.value?.slides ?? []).map(({ parts, frontmatter: { title }, lines }) => ({
    lines,
    letters: toAlphanumeric([title ?? '', ...Object.values(parts).map(htmlToText)].join(' ')),
  })),
)

/** Whether some text of a passage appears on a slide. */
export function isTextVisible({ first, last }: Pick<SourcePassage, 'first' | 'last'>, text: string): boolean {
  const fragments = toSearchFragments(text)
  return (
    fragments.length > 0 &&
    slideTexts.value.some(
      ({ lines: [from, to], letters }) =>
        from <= last && to >= first && fragments.every(piece => letters.includes(piece)),
    )
  )
}

/** Whether a sentence of a passage appears on a slide. */
export function isSentenceVisible(passage: SourcePassage, { start, end }: SourceRange): boolean {
  return isTextVisible(passage, deck.value!.source.slice(start, end))
}

const RE_BACK_REFERENCE = new RegExp(`^(${buildWordPattern(contextDependentOpenings)})(?!\\p{L})`, 'iu')

/** Visible sentences that refer back to one that isn't shown. Detecting them needs both the article and the slides. */
const danglingSentences = computed(() => {
  const { passages = [], source = '' } = deck.value ?? {}
  return passages.flatMap((passage, i) =>
    passage.sentences.flatMap((sentence, at) => {
      const text = source.slice(sentence.start, sentence.end).replaceAll(RE_COMMENT, '')
      const word = RE_BACK_REFERENCE.exec(text.replace(/^[\s*_]+/, ''))?.[1]
      const from = at > 0 ? passage : passages[i - 1]
      const before = at > 0 ? passage.sentences[at - 1] : from?.sentences.at(-1)
      const isDangling = word && before && isSentenceVisible(passage, sentence) && !isSentenceVisible(from!, before)
      return isDangling ? [{ word, line: passage.first }] : []
    }),
  )
})

function describeDiagramError(source: string): string {
  const sizeError = parseSizeError(invalidDiagrams.get(source) ?? '')
  if (!sizeError) return translate('invalid-diagram')

  return translate('large-diagram', { limit: sizeError.limit, unit: translate(`diagram-${sizeError.unit}`) })
}

/** Compiler errors and warnings, and diagrams that failed to render and are shown as code. */
const warnings = computed(() => {
  const { errors = [], warnings = [], pendingDiagrams = [] } = deck.value ?? {}
  const failed = pendingDiagrams.filter(({ source }) => invalidDiagrams.has(source))
  return [
    ...errors,
    ...warnings,
    ...failed.map(({ source, line }) => ({ line, message: describeDiagramError(source) })),
  ]
})

/** Finds the slide for a source line. The line of omitted content, such as a missing image, is in no slide's range. */
function findSlideAtLine(line: number): number {
  const { slides, passages } = deck.value!
  const within = slides.findIndex(({ lines: [first, last] }) => line >= first && line <= last)
  const heading = passages.findLast(({ kind, first }) => kind === 'heading' && first <= line)?.first ?? 0
  const before = slides.findLastIndex(({ lines: [first] }) => first <= line && first >= heading)
  return [within, before, slides.findIndex(({ lines: [first] }) => first >= line)].find(at => at >= 0) ?? 0
}

export function listSlideWarnings(at: number): string[] {
  return [
    ...new Set(warnings.value.filter(({ line = 0 }) => findSlideAtLine(line) === at).map(({ message }) => message)),
  ]
}

/** The first warning of each slide, by slide index. */
export const slideWarnings = computed(() => {
  const found = new Map<number, string>()
  const addWarning = (at: number, message: string) => found.has(at) || found.set(at, message)
  if (missingFontName.value) addWarning(0, translate('font-missing', { name: missingFontName.value }))
  warnings.value.forEach(({ line = 0, message }) => addWarning(findSlideAtLine(line), message))
  for (const [
    i,
    {
      frontmatter,
      lines: [first, last],
    },
  ] of (deck.value?.slides ?? []).entries()) {
    const dangling = danglingSentences.value.find(({ line }) => line >= first && line <= last)
    if (dangling && frontmatter.layout !== 'table')
      addWarning(i, translate('dangling-reference', { word: dangling.word }))
  }
  return new Map([...found].sort(([one], [other]) => one - other))
})
