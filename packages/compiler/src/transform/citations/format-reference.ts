/** One author–year style, close to Harvard. Non-breaking spaces keep abbreviations from ending a sentence. */
import type { PhrasingContent } from 'mdast'
import type { CslItem, CslName } from '../../model/citations.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { createText, mergeTextNodes } from '../../model/nodes.ts'

const MAX_CITED_NAMES = 2
const MAX_LISTED_NAMES = 5

const stripTags = (text: string | number = '') =>
  String(text)
    .replaceAll(/<\/?(?:[ib]|su[bp]|span)\b[^<>]*>/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim()

function getSurname(name: CslName): string {
  return stripTags(name.literal ?? [name['non-dropping-particle'], name.family].filter(Boolean).join(' '))
}

/** `Ongaro, D.`, `Sartre, J.-P.` */
function getNameWithInitials(name: CslName): string {
  const initials = stripTags(name.given).replaceAll(/(\p{L})[\p{L}\p{M}'’]*\.?\s*/gu, '$1.')
  return initials ? `${getSurname(name)},\u00A0${initials}` : getSurname(name)
}

function joinNames(item: CslItem, language: string, max: number, format: (name: CslName) => string): string {
  const all = item.author ?? item.editor ?? []
  // BibTeX's "and others".
  const names = all.filter(({ family, given }) => given || family !== 'others').map(format)
  if (names.length > max || names.length < all.length) return `${names[0]}\u00A0et\u00A0al.`
  return new Intl.ListFormat([language, 'en']).format(names)
}

/** `Ongaro and Ousterhout`, `Dean et al.`, or the title of an anonymous work. */
export function formatAuthors(item: CslItem, language: string): string {
  return joinNames(item, language, MAX_CITED_NAMES, getSurname) || stripTags(item.title) || item.id
}

export function formatYear({ issued }: CslItem, language: string): string {
  return stripTags(issued?.['date-parts']?.[0]?.[0] ?? issued?.literal) || formatLabel('no-date', language)
}

/** `Ongaro, D. and Ousterhout, J. (2014) Title, Journal, 3(2), 1–10.` The title links to the DOI or the URL. */
export function formatReference(item: CslItem, year: string, language: string): PhrasingContent[] {
  const names = joinNames(item, language, MAX_LISTED_NAMES, getNameWithInitials)
  const doi = item.DOI?.replace(/^https?:\/\/(?:dx\.)?doi\.org\//, '')
  const url = doi ? `https://doi.org/${doi}` : /^https?:\/\/\S+$/.exec(item.URL ?? '')?.[0]
  const container = stripTags(item['container-title'])
  const name = createText(stripTags(item.title) || item.id)
  const text: PhrasingContent = container ? name : { type: 'emphasis', children: [name] }
  const title: PhrasingContent = url ? { type: 'link', url, children: [text] } : text
  const details = [
    stripTags(item.volume) + (item.issue ? `(${stripTags(item.issue)})` : ''),
    stripTags(item.page).replace(/-+/, '–'),
    !container && stripTags(item.publisher),
  ].filter(Boolean)
  return mergeTextNodes([
    ...(names ? [createText(`${names}\u00A0(${year}) `), title] : [title, createText(` (${year})`)]),
    ...(container
      ? [createText(', '), { type: 'emphasis', children: [createText(container)] } satisfies PhrasingContent]
      : []),
    createText(
      `${details
        .map(detail => `, ${detail}`)
        .join('')
        .replace(/\.$/, '')}.`,
    ),
  ])
}
