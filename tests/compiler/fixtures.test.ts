import { readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { ArticleError, compile, decodeArticle, readArticle } from '#compiler'
import { restoreFormulas, toPlainText } from '#compiler/source'
import { listPlacedContent } from '../../packages/compiler/test/helpers/content-placement.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'

const files = ['hostile', 'articles'].flatMap(folder => {
  const path = new URL(`../fixtures/${folder}/`, import.meta.url)
  return readdirSync(path)
    .filter(file => file.endsWith('.md'))
    .map(file => fileURLToPath(new URL(file, path)))
})

/** Fixtures that must fail to compile. */
const INVALID = ['09-unclosed-toml.md', '11-yaml-bomb.md', '35-only-front-matter.md']
/** Intentionally reordered: split table columns, footnotes moved to their references, and HTML cells. */
const REORDERED = ['15-table-60x12.md', 'footnotes.md', 'tables.md', '41-reference-links.md']

function splitWords(text: string): string[] {
  return text.normalize().match(/[\p{L}\p{N}]+/gu) ?? []
}

/** The words of an article's Markdown, raw HTML aside. */
function getArticleWords(source: string, file: string): string[] {
  return restoreFormulas(readArticle(source, file))
    .tree.children.filter(({ type }) => type !== 'html' && type !== 'definition' && type !== 'footnoteDefinition')
    .flatMap(block => splitWords(toPlainText(block).replace(/\{#[^}]*\}$/, '')))
}

describe.each(sampleCases(files).map(file => [basename(file), file]))('%s', (name, file) => {
  const source = decodeArticle(readFileSync(file), name)
  if (INVALID.includes(name)) {
    it('fails with an ArticleError', () => {
      expect(() => compile(source, { file: name })).toThrow(ArticleError)
    })
    return
  }

  it('loses no word, and keeps their order', () => {
    const { slides } = compile(source, { file: name })
    const named = new Set<string>()
    const deck = listPlacedContent(slides).flatMap((entries, index) => {
      // A heading without a slide appears in the footer of its first subsection, or as the title of an empty one.
      const { section, title, body } = slides[index]!
      const isEmpty = body.length === 1 && !body[0]!.position
      const headings = [...section, ...(isEmpty ? [toPlainText(title)] : [])].filter(heading => !named.has(heading))
      for (const heading of [...section, toPlainText(title)]) named.add(heading)

      return [...headings, ...entries.map(({ text }) => text)].flatMap(text => splitWords(text))
    })
    const article = getArticleWords(source, name)
    if (REORDERED.includes(name)) {
      const left = new Set(deck)
      expect(article.filter(word => !left.has(word))).toEqual([])
      return
    }
    let at = 0
    const lost = article.filter(word => {
      const found = deck.indexOf(word, at)
      at = found < 0 ? at : found + 1
      return found < 0
    })
    expect(lost).toEqual([])
  })

  it('keeps notes with the section that they come from', () => {
    const { slides } = compile(source, { file: name })
    const starts = slides.map(({ source }) => source.first)
    expect(starts).toEqual(starts.toSorted((a, b) => a - b))
    const { bodyLine } = readArticle(source, name)
    for (const [i, { notes, id }] of slides.entries()) {
      const next = slides.slice(i + 1).find(slide => slide.id.split('/')[0] !== id.split('/')[0])
      for (const { position, data } of notes) {
        if (position && !data?.footnote)
          expect(position.start.line + bodyLine - 1).toBeLessThanOrEqual(next?.source.first ?? Infinity)
      }
    }
  })
})
