import type { SourceSlideInfo } from '@slidev/types'
import type { TagProblem } from '../../extension.ts'
import type { Problem } from '../../log/format-problems.ts'
import type { DeckComponents } from './known-names.ts'
import type { Tag } from './parse-tags.ts'
import { dirname, join, relative } from 'node:path'
import { parseSync } from '@slidev/parser'
import { closestMatch } from 'leven'
import { camelize } from 'vue'
import { resolveProjectPath } from '#base/paths'
import { blankAcceptedLines, findSecrets, SECRET_WARNING } from '#compiler'
import { isLeak } from '#compiler/utils'
import extension from '#extension'
import { findIllustrationFile } from '../../illustration-files.ts'
import { formatProblem } from '../../log/format-problems.ts'
import { findRedrawnTag } from '../../migrations/replace-redrawn-pictures.ts'
import { getComponentName, toPascalCase } from '../../slidev/component-names.ts'
import { findDrawingFiles } from '../../slidev/drawing-imports.ts'
import { parseDeck } from '../../slidev/parse-deck.ts'
import { isCompactDeck } from '../../slidev/restore-deck.ts'
import { createTextLookup } from '../include-lookup.ts'
import { checkSlideCaptions } from './check-captions.ts'
import { extractTemplate } from './extract-template.ts'
import { findDeckComponents, isElement, isElementAttribute, isIcon, listRootComponents } from './known-names.ts'
import { parseTags } from './parse-tags.ts'
import { readProps } from './read-props.ts'

export interface CheckedDeck {
  /** Absolute path of the deck. */
  entry: string
  text: string
  language: string
  /** The files beside the deck, by path. `podium check` doesn't write them. */
  assets: ReadonlyMap<string, unknown>
  slidevRoots: string[]
}

interface SlideContext extends CheckedDeck {
  path: string
  components: DeckComponents
  /** The author's code may register custom elements. */
  hasScript: boolean
  /** The slide before its props were stripped. */
  written: string
  /** Its route alias, or else its title. */
  slideName?: string
}

const RE_WORD = /[\w$-]+/g
const RE_NEWLINE = /\r?\n/
const RE_KEY_TEXT = /[\w+/-]{16,}/
const RE_BOM = /^\uFEFF/

/**
 * Reports unknown tags, the unknown or invalid props of Podium's components, API keys, and captions that don't fit.
 * @param sources the hand-written files (absolute path → text)
 * @param deck the deck that shows them
 */
export async function checkTags(sources: ReadonlyMap<string, string>, deck: CheckedDeck): Promise<Problem[]> {
  const [first] = parseSlides(sources.get(deck.entry) ?? deck.text, deck.entry)
  const components = findDeckComponents(deck.entry, first?.frontmatter ?? {}, deck.slidevRoots)
  const hasScript = [...sources.values()].some(text => text.includes('<script'))
  const hooks = await extension.loadTags?.()
  // Tags that share a line report the same problems.
  const problems = new Map<string, Problem>()

  for (const [path, text] of sources) {
    const file = relative('.', path)
    const published = hooks?.stripProps(text, file) ?? text
    const lines = text.split(RE_NEWLINE)

    for (const slide of parseSlides(published, path)) {
      if (slide.frontmatter.hide || slide.frontmatter.disabled) continue

      const markdown = readContent(published, slide)
      const written = readContent(text, slide)
      const slideName = slide.frontmatter.routeAlias ?? slide.title
      const found = await checkSlide(markdown, { ...deck, path, components, hasScript, written, slideName })
      found.push(...findPublishedKeys(written, markdown), ...checkSlideCaptions(slide, lines))
      for (const { severity = 'warning', code, line, message } of found) {
        const problem = { severity, code, file, line: slide.contentStart + line, message }
        if (isLeak(problem) && isAcceptedLine(text, problem.line)) continue
        problems.set(formatProblem(problem), problem)
      }
    }
  }
  return [...problems.values()]
}

function isAcceptedLine(text: string, line: number): boolean {
  const getLine = (source: string) => source.split('\n')[line - 1]
  return getLine(blankAcceptedLines(text, 'custom slide')) !== getLine(text)
}

/** Returns a slide's Markdown without its front matter and its note. */
function readContent(text: string, { contentStart, end, note }: SourceSlideInfo): string {
  const body = text.split(RE_NEWLINE).slice(contentStart, end).join('\n')
  return note ? body.slice(0, body.lastIndexOf('<!--')) : body
}

/** Searches the slide as it is written, because a stripped prop has all its text on one line. */
function findPublishedKeys(written: string, published: string): TagProblem[] {
  return findSecrets(written)
    .filter(offset => published.includes(RE_KEY_TEXT.exec(written.slice(offset))?.[0] ?? ''))
    .map(offset => ({
      code: 'possible-secret',
      line: written.slice(0, offset).split('\n').length,
      message: `this ${SECRET_WARNING}`,
    }))
}

function parseSlides(text: string, path: string): SourceSlideInfo[] {
  return isCompactDeck(text) ? parseDeck(text, path) : parseSync(text.replace(RE_BOM, ''), path).slides
}

async function checkSlide(markdown: string, context: SlideContext): Promise<TagProblem[]> {
  const { files, setupCode } = context.components
  const tags = parseTags(extractTemplate(markdown))
  const code = tags.filter(({ name }) => name === 'script' || name === 'style').map(({ source }) => source)
  const words = new Set([setupCode, ...code].join('\n').match(RE_WORD))
  const problems: TagProblem[] = []

  for (const tag of tags) {
    if (!tag.isComponent || isDeclared(tag, words)) continue

    const name = toPascalCase(tag.name)
    const file = files.get(name)
    const props = file && isPodiumComponent(name, file) ? await listProps(name, file) : undefined
    if (props) problems.push(...(await checkPropNames(tag, props)), ...(await checkPropValues(tag, context)))
    else if (!files.has(name))
      problems.push(...(checkRedrawnTag(tag, context) ?? (await checkUnknownTag(tag, context))))
  }
  return problems
}

function isPodiumComponent(name: string, file: string): boolean {
  return file.startsWith(resolveProjectPath('components')) || file === findIllustrationFile(name)
}

async function listProps(name: string, file: string): Promise<string[] | undefined> {
  return (await extension.loadTags?.())?.listTagProps(name) ?? readProps(file)
}

/** Code can import, define, register or style a tag in many ways, so any mention counts. */
function isDeclared({ name }: Tag, words: ReadonlySet<string>): boolean {
  const [binding = name] = name.split('.')
  return [binding, camelize(binding), toPascalCase(binding)].some(word => words.has(word))
}

function findClosest(name: string, candidates: string[]): string | undefined {
  return (
    candidates.find(candidate => candidate.toLowerCase() === name.toLowerCase()) ??
    closestMatch(name, candidates, { maxDistance: Math.ceil(name.length / 3) })
  )
}

/** Vue renders an unknown tag as an element, which loses nothing if it is a wrapper or a custom element. */
async function mayWorkAsElement({ name, hasChildren }: Tag, hasScript: boolean): Promise<boolean> {
  if (name !== name.toLowerCase() || (await isIcon(name, { strict: false }))) return false
  return hasChildren || (hasScript && name.includes('-'))
}

/** Only the committed deck gets today's picture for a redrawn one. */
function checkRedrawnTag({ source, line }: Tag, { path, entry, slideName }: SlideContext): TagProblem[] | undefined {
  const today = path === entry ? findRedrawnTag(source) : undefined
  if (today === undefined) return undefined

  const slide = slideName ? `slide "${slideName}"` : 'this slide'
  const fix = today ? `Check its captions and notes, then replace the tag with ${today}` : 'Remove the tag'
  return [{ code: 'picture-changed', line, message: `the picture of ${slide} has changed. ${fix}` }]
}

async function checkUnknownTag(tag: Tag, { path, components, hasScript }: SlideContext): Promise<TagProblem[]> {
  const name = toPascalCase(tag.name)
  const report = (fix: string, severity: Problem['severity'] = 'warning'): TagProblem[] => [
    { severity, code: 'unknown-tag', line: tag.line, message: `unknown tag <${tag.name}>. ${fix}` },
  ]

  const ownFiles = listRootComponents(dirname(path))
  const ownFile = ownFiles.find(file => getComponentName(file) === name)
  if (ownFile) return report(`To use ${ownFile}, add "slidevRoot: true" to this file's first front matter`)
  if (isElement(tag.name) || (await isIcon(tag.name))) return []

  const closest = findClosest(name, [...components.files.keys(), ...ownFiles.map(getComponentName)])
  if (closest) return report(`Did you mean <${closest}>?`)
  if (await mayWorkAsElement(tag, hasScript)) return report('It is rendered as an HTML element', 'notice')

  return report('Import the component, or put the tag in backticks to show it')
}

async function checkPropNames(tag: Tag, props: string[]): Promise<TagProblem[]> {
  const problems: TagProblem[] = []

  for (const attribute of tag.attributes) {
    const { name, line } = attribute
    if (props.includes(camelize(name)) || (await isElementAttribute(attribute))) continue

    const closest = findClosest(camelize(name), props)
    const choices = props.length > 0 ? `Valid props: ${props.join(', ')}` : 'Remove it'
    const fix = closest ? `Did you mean "${closest}"?` : choices
    problems.push({ code: 'unknown-prop', line, message: `<${tag.name}> has no prop "${name}". ${fix}` })
  }
  return problems
}

/** Reports the error that the slide would show, or its warnings. Only the browser can check props that aren't literals. */
async function checkPropValues(tag: Tag, context: SlideContext): Promise<TagProblem[]> {
  const hooks = await extension.loadTags?.()
  const { written, language, path } = context
  if (tag.name !== 'Diagram') return hooks?.findTagProblems(tag, written, language, createTextLookup(path)) ?? []

  const problem = findDiagramProblem(tag, context)
  return problem ? [{ code: 'invalid-prop', line: tag.line, message: `<${tag.name}>: ${problem}` }] : []
}

function findDiagramProblem({ attributes }: Tag, { entry, assets, language }: SlideContext): string | undefined {
  const name = attributes.find(attribute => attribute.name === 'name')?.value
  if (name === undefined || assets.has(join(dirname(entry), 'images', `${name}.svg`))) return undefined

  const isDrawn = findDrawingFiles(`<Diagram name="${name}" />`, dirname(entry), language).length > 0
  return isDrawn ? undefined : `unknown diagram "${name}". Fix the name, or write a mermaid code block`
}
