import type { Extends } from '../../model/article-meta.ts'
import type { FrontmatterBlock } from './find-frontmatter.ts'
import { closestMatch } from 'leven'

/** Site generators have an `extends` key too, so any other value is ignored. */
const BASE_NAMES = ['kubernetes']

/** The parts of a page that Material for MkDocs hides with the same key. */
const MKDOCS_PARTS = new Set(['navigation', 'toc', 'footer', 'path', 'tags', 'feedback'])

/** Lists the values of `hide:` that may be meant as a section's ID or title. */
export function listHideNames(hide: unknown): string[] {
  return [hide]
    .flat()
    .flatMap(item => (typeof item === 'string' ? [item, ...item.split(/[\s,]+/)] : []))
    .map(name => name.replace(/^#/, ''))
    .filter(name => name !== '' && !MKDOCS_PARTS.has(name))
}

/** Reads `extends:` and `hide:`. A value that is nearly the name of a base article yields `misspeltExtends`. */
export function readExtends(
  { extends: value, hide }: Record<string, unknown>,
  fence: FrontmatterBlock,
  findKeyLine: (key: string) => number,
): { extends?: Extends; misspeltExtends?: { line: number; message: string } } {
  if (typeof value !== 'string') return {}
  const [name, line] = [value.trim().toLowerCase(), findKeyLine('extends')]
  if (!BASE_NAMES.includes(name)) {
    const closest = closestMatch(name, BASE_NAMES, { maxDistance: 2 })
    const message = `front matter: extends: ${value} has no effect. Did you mean "${closest}"?`
    return closest ? { misspeltExtends: { line, message } } : {}
  }
  const first = findKeyLine('hide')
  const lines = fence.raw.split('\n').slice(first - fence.firstLine)
  // An ID may be pasted with the rest of its URL.
  const ids = [hide ?? []]
    .flat()
    .flatMap(item => (typeof item === 'string' ? item.split(/[\s,]+/) : JSON.stringify(item)))
    .map(text => text.replace(/^.*[#/]|\?.*$/g, ''))
    .filter(Boolean)
  const findLine = (id: string) => lines.findIndex(text => text.split(/[^\w-]+/).includes(id))
  return { extends: { name, line, hide: ids.map(id => ({ id, line: first + Math.max(0, findLine(id)) })) } }
}
