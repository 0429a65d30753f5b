import type { Heading, PhrasingContent, RootContent } from 'mdast'
import type { Article } from './article.ts'
import GithubSlugger, { slug } from 'github-slugger'
import { hasVisibleText, toPlainText, withData } from './nodes.ts'

/** `#id`, `.class`, `key=value`, or Pandoc's `-`. */
const ATTRIBUTE = String.raw`(?:[#.][^\s{}]+|[\w:-]+=(?:"[^"{}]*"|'[^'{}]*'|[^\s{}"']*)|-)`
/** Only attributes may follow the ID, so Svelte's `{#if user}` is text. */
const RE_HEADING_ID = new RegExp(String.raw`\{ ?#([^\s{}]+)(?: +${ATTRIBUTE})* *\}$`)

/** Returns a heading's visible text, which may be empty, and its Zola-style `{#id}`. */
export function parseHeading(heading: Heading): { title: PhrasingContent[]; id?: string } {
  const { title: all, id } = splitHeadingId(heading)
  const content = removeRepeatedAltText(all.filter(node => !isLogo(node)))
  const isBreak = (node: PhrasingContent) => node.type === 'break' || (node.type === 'text' && node.value.trim() === '')
  const title = hasVisibleText(toPlainText(content))
    ? content.slice(
        content.findIndex(node => !isBreak(node)),
        content.findLastIndex(node => !isBreak(node)) + 1,
      )
    : all
  return { title: hasVisibleText(toPlainText(title)) ? title : [], id }
}

/** Returns the text from which a heading's ID is made. */
export function getSlugText(heading: Heading): string {
  const { title, id } = parseHeading(heading)
  return id ?? heading.data?.slugText ?? toPlainText(title)
}

/** Removes a missing logo's alt text when the next line repeats it. */
function removeRepeatedAltText(title: PhrasingContent[]): PhrasingContent[] {
  const at = title.findLastIndex(({ type }) => type === 'break')
  const [before, after] = [title.slice(0, Math.max(at, 0)), title.slice(at + 1)]
  return at > 0 && toPlainText(before) === toPlainText(after) ? after : title
}

/** An image next to a title only repeats it. */
function isLogo(node: PhrasingContent): boolean {
  return node.type === 'image' || (node.type === 'link' && node.children.length > 0 && node.children.every(isLogo))
}

export function splitHeadingId(heading: Heading): { title: PhrasingContent[]; id?: string } {
  const last = heading.children.at(-1)
  const match = last?.type === 'text' ? RE_HEADING_ID.exec(last.value.trimEnd()) : null
  if (!last || !match || last.type !== 'text') return { title: heading.children }
  const remainder = last.value.slice(0, match.index).trimEnd()
  const rest = heading.children.slice(0, -1)
  return { title: remainder === '' ? rest : [...rest, { ...last, value: remainder }], id: match[1] }
}

export function createUniqueSlug(slugger: GithubSlugger, text: string, id?: string): string {
  if (id && !Object.hasOwn(slugger.occurrences, id)) {
    slugger.occurrences[id] = 0
    return id
  }
  return slugger.slug(text) || slugger.slug('slide')
}

/** Returns a heading's ID, unless an earlier heading has the same. */
export function getHeadingId(heading: Heading): string {
  return parseHeading(heading).id ?? slug(getSlugText(heading))
}

/** Numbers repeated headings, so that they keep their IDs when others are removed. */
export function pinHeadingIds(article: Article): Article {
  const slugger = new GithubSlugger()
  const children = article.tree.children.map((block): RootContent => {
    if (block.type !== 'heading' || getHeadingId(block) === '') return block

    const slugText = createUniqueSlug(slugger, getSlugText(block), parseHeading(block).id)
    return slugText === getHeadingId(block) ? block : withData(block, { slugText })
  })
  return { ...article, tree: { ...article.tree, children } }
}

/** Returns a copy of a heading that goes right above a later block. */
export function repeatHeading(heading: Heading, { position }: RootContent): Heading {
  return { ...withData(heading, { isRepeated: true }), position }
}
