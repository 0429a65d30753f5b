import type { RootContent } from 'mdast'
import type { SourceSlide } from './types.ts'
import { createText } from '#compiler/source'
import { serializeImported } from '../serialize-markdown.ts'
import { createRaw } from './arrange-items.ts'
import { listLeaves, readShapes } from './read-shapes.ts'

/** Returns a slide's notes as a private comment. */
export function readNotes({ notes }: SourceSlide): RootContent[] {
  const shapes = notes ? listLeaves(readShapes(notes)) : []
  const lines = shapes
    .filter(({ placeholder = 'body' }) => placeholder === 'body')
    .flatMap(({ text }) => text.split(/[\n\r\v]/))
    .filter(line => line.trim())
  if (lines.length === 0) return []

  // The serializer encodes `<` and `--`, so the text can neither open nor close a comment.
  const text = serializeImported(lines.map(line => ({ type: 'paragraph', children: [createText(line.trim())] })))
  return [createRaw(`<!-- note:\n${text}-->`)]
}
