/** Pandoc's `references` key, which holds a bibliography as CSL YAML. */
import type { CslItem, CslName } from '../../model/citations.ts'
import { isObject } from '../../model/is-object.ts'

function readText(value: unknown): string | undefined {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined
}

function readNames(value: unknown): CslName[] | undefined {
  if (value === undefined || value === null) return undefined
  return [value].flat().map(name => {
    if (!isObject(name)) return { literal: readText(name) }
    return {
      'family': readText(name.family),
      'given': readText(name.given),
      'literal': readText(name.literal),
      'non-dropping-particle': readText(name['non-dropping-particle']),
    }
  })
}

/** A date is `2020`, `2020-05-01`, `{ year: 2020 }` or `{ date-parts: [[2020]] }`. */
function readYear(value: unknown): string | undefined {
  return /\d{4}/.exec(JSON.stringify(value) ?? '')?.[0] ?? readText(isObject(value) ? value.literal : value)
}

/** Site generators have this key too, so entries without an ID are ignored. */
export function readInlineReferences(value: unknown): CslItem[] {
  return (Array.isArray(value) ? value : []).filter(isObject).flatMap(entry => {
    const id = readText(entry.id)
    if (!id) return []
    return {
      'id': id,
      'author': readNames(entry.author),
      'editor': readNames(entry.editor),
      'issued': { literal: readYear(entry.issued) },
      'title': readText(entry.title),
      'container-title': readText(entry['container-title']),
      'publisher': readText(entry.publisher),
      'volume': readText(entry.volume),
      'issue': readText(entry.issue),
      'page': readText(entry.page),
      'DOI': readText(entry.DOI ?? entry.doi),
      'URL': readText(entry.URL ?? entry.url),
    }
  })
}
