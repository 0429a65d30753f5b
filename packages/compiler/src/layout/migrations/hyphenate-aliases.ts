import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { slug } from 'github-slugger'
import { toPlainText } from '../../model/nodes.ts'
import { toRouteAlias } from '../links/route-aliases.ts'

const RE_SPECIAL_SPACES = /[^\S ]+/

/** Like `slug`, but any space between words is a hyphen. One before a French colon or question mark isn't. */
function toHyphenatedSlug(title: string): string {
  const words = title.split(RE_SPECIAL_SPACES).map(part => slug(part))
  return words.reduce((text, word) => (/^$|-$/.test(text) || /^$|^-/.test(word) ? text + word : `${text}-${word}`))
}

/**
 * GitHub's IDs drop no-break spaces, which runs the words of a URL together. The deck config and links rely on those IDs,
 * so only the URL changes, and the former one redirects.
 */
export function hyphenateAliases(slides: Slide[], { structure: { sections } }: TransformContext): Slide[] {
  const titles = new Map(sections.map(({ id, title }) => [id, toPlainText(title)]))
  const usedAliases = new Set([...slides.map(({ alias }) => alias), ...sections.map(({ id }) => toRouteAlias(id))])

  return slides.map(slide => {
    const title = titles.get(slide.id.split('/')[0]!) ?? ''
    if (!RE_SPECIAL_SPACES.test(title)) return slide

    const joined = toRouteAlias(slug(title))
    const alias = toRouteAlias(toHyphenatedSlug(title)) + slide.alias.slice(joined.length)
    if (!`${slide.alias}-`.startsWith(`${joined}-`) || usedAliases.has(alias)) return slide

    usedAliases.add(alias)
    return { ...slide, alias, formerAlias: slide.alias }
  })
}
