import type { ArticleMeta, Extends } from '../../model/article-meta.ts'
import type { FrontmatterFields } from './fields.ts'
import { closestMatch } from 'leven'
import { extractId } from '../directives/value-parsers.ts'
import { findKeyLine } from './fields.ts'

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

function readHiddenIds(fields: FrontmatterFields): Extends['hide'] {
  const first = findKeyLine(fields, 'hide')
  const lines = fields.fence.raw.split('\n').slice(first - fields.fence.firstLine)
  const findLine = (id: string) => lines.findIndex(text => text.split(/[^\w-]+/).includes(id))

  return [fields.data.hide ?? []]
    .flat()
    .flatMap(item => (typeof item === 'string' ? item.split(/[\s,]+/) : JSON.stringify(item)))
    .map(extractId)
    .filter(Boolean)
    .map(id => ({ id, line: first + Math.max(0, findLine(id)) }))
}

/** Reads `extends:` and `hide:`. A value that is nearly the name of a base article yields `misspeltExtends`. */
export function readExtends(fields: FrontmatterFields): Pick<ArticleMeta, 'extends' | 'misspeltExtends'> {
  const { extends: value } = fields.data
  if (typeof value !== 'string') return {}

  const name = value.trim().toLowerCase()
  const line = findKeyLine(fields, 'extends')
  if (!BASE_NAMES.includes(name)) {
    const closest = closestMatch(name, BASE_NAMES, { maxDistance: 2 })
    const message = `front matter: extends: ${value} has no effect. Did you mean "${closest}"?`
    return closest ? { misspeltExtends: { line, message } } : {}
  }

  return { extends: { name, line, hide: readHiddenIds(fields) } }
}
