/** Finds the sections that set a task, whose text the audience needs in full. */
import type { RootContent } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { isProse } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { findIllustration, getSlideConfig } from '../slides/create-slide.ts'
import { hasKeySentences, isReading } from './excerpts.ts'

const EXERCISE = '(?:exerci[sc]e|homework|assignment|übung|aufgabe|ejercicio|esercizio|exercício)(?:s|e?n)?'
/** In an article, "Problem" and "Challenges" are ordinary headings. */
const TASK = String.raw`your turn\b|(?:task|challenge) ?(?:[#\d:]|$)|problem ?[#\d]`
/** "Destructuring assignment" is a topic, unlike "Programming assignment 2". */
const QUALIFIER = String.raw`(?:homework |\p{L}{1,20} (?!assignment(?! ?[#\d])))?`
/** "Exercise 2", "Optional exercises", but not "Assignment operators". */
const RE_HEADING = new RegExp(String.raw`^\P{L}{0,12}(?:${QUALIFIER}${EXERCISE}(?! ?\p{L}{2})|${TASK})`, 'iu')
const RE_LABEL = new RegExp(String.raw`^\P{L}{0,4}(?:${EXERCISE}(?! ?\p{L}{2})|${TASK})`, 'iu')

function startsWithLabel(node: RootContent): boolean {
  const [first] = node.type === 'blockquote' ? node.children : []
  if (first) return startsWithLabel(first)
  if (node.type !== 'paragraph') return false
  const [label] = node.children
  return RE_LABEL.test(toPlainText(label?.type === 'strong' ? label : node))
}

function isInChallenge({ data }: RootContent): boolean {
  return data?.divs?.some(({ name }) => name === 'challenge' || name === 'discussion') ?? false
}

function hasExercise({ title, above, blocks }: Section): boolean {
  const hasHeading = [...above, toPlainText(title)].some(heading => RE_HEADING.test(heading))
  return hasHeading || blocks.some(block => startsWithLabel(block) || isInChallenge(block))
}

/** An exercise isn't summarized, unless its author has prepared the slide with key sentences or a deck config. */
export function applyExerciseDensity(section: Section, context: SlideContext): SlideContext {
  if (isReading(context) || !hasExercise(section) || findIllustration(section, context)) return context

  const isConfigured = Object.keys(getSlideConfig(context, section.id)).length > 0
  if (isConfigured || section.blocks.filter(isProse).some(hasKeySentences)) return context

  const { article } = context
  return { ...context, article: { ...article, meta: { ...article.meta, density: 'reading' } } }
}
