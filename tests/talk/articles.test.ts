import type { Messages } from '../../packages/client/src/locales/translate.ts'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import remarkFrontmatter from 'remark-frontmatter'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { visit } from 'unist-util-visit'
import { describe, expect, it } from 'vitest'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { flattenMessages, readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'

const root = join(import.meta.dirname, '../..')
const parser = unified().use(remarkParse).use(remarkFrontmatter, ['toml']).use(remarkGfm)

function readArticle(language: string): string {
  return readFileSync(join(root, `talk/article/introducing-kubernetes-architecture.${language}.md`), 'utf8')
}

/** Returns the visible text, without code, link targets and heading ids. */
function extractProse(source: string): string[] {
  const found: string[] = []
  visit(parser.parse(source), 'text', ({ value }) => {
    if (!value.startsWith('<<< ')) found.push(value.replace(/\{#[\w-]+\}/g, ''))
  })
  return found
}

/** Returns the block structure, which must be the same in both languages. */
function extractStructure(source: string): string[] {
  const found: string[] = []
  visit(parser.parse(source), node => {
    if (node.type === 'heading') {
      found.push(
        `${'#'.repeat(node.depth)} ` +
          `${source.slice(node.position?.start.offset, node.position?.end.offset).match(/\{#[\w-]+\}$/)?.[0]}`,
      )
    } else if (node.type === 'list') {
      found.push(`list of ${node.children.length}`)
    } else if (node.type === 'table') {
      found.push(`table of ${node.children.length} by ${node.children[0]?.children.length}`)
    } else if (node.type === 'code') {
      found.push(`${node.lang} ${node.value}`)
    } else if (node.type === 'paragraph') {
      found.push(/^<<< .*/.exec(source.slice(node.position?.start.offset))?.[0] ?? 'paragraph')
    }
  })
  return found
}

/**
 * Finds violations of French spacing: a narrow no-break space before ; : ? ! and a no-break space inside guillemets.
 * `:wq` is an editor command, not punctuation.
 */
function findSpacingErrors(text: string): string[] {
  return text.match(/.{0,30}[ \u00A0](?!:wq)[;:?!].{0,10}|.{0,30}«(?!\u00A0).{0,10}|.{0,10}(?<!\u00A0)».{0,10}/g) ?? []
}

/** Lists message keys with their parameter names. */
function listMessages(messages: Messages, path = ''): { key: string; names: string[] }[] {
  return Object.entries(messages).flatMap(([name, value]) =>
    typeof value === 'string'
      ? [{ key: `${path}${name}`, names: [...value.matchAll(/\{(\w+)/g)].map(([, name]) => name!) }]
      : listMessages(value, `${path}${name}.`),
  )
}

function listFiles(folders: string[]): string[] {
  return folders
    .flatMap(folder => readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
}

describe('the articles', () => {
  it('have the same headings, lists, tables and code in both languages', () => {
    expect(extractStructure(readArticle('fr'))).toEqual(extractStructure(readArticle('en')))
  })

  it('give every heading a unique id', () => {
    const ids = extractStructure(readArticle('en'))
      .filter(line => line.startsWith('#'))
      .map(line => line.replace(/^#+ /, ''))
    expect(ids).not.toContain('undefined')
    expect(new Set(ids).size).toBe(ids.length)
  })

  it('write English with typographic quotes', () => {
    for (const text of extractProse(readArticle('en'))) expect(text).not.toMatch(/["']/)
  })
})

describe('french typography', () => {
  const text = extractProse(readArticle('fr'))

  it('has a narrow no-break space before ; : ? !', () => {
    for (const part of text) expect(part).not.toMatch(/[^\u202F;:?!](?:[;?!]|:(?!\/\/))/)
  })

  it('has no-break spaces inside guillemets, and no other quotes', () => {
    for (const part of text) {
      expect(part).not.toMatch(/«(?!\u00A0)|(?<!\u00A0)»/)
      expect(part).not.toMatch(/["'“”]/)
    }
  })

  it('keeps numbers and their units, and the thousands, together', () => {
    for (const part of text) {
      expect(part).not.toMatch(/\d %/)
      expect(part).not.toMatch(/\d (?:CPU|Gio|secondes?)\b/)
      expect(part).not.toMatch(/\d \d{3}\b/)
    }
  })

  it('applies to rendered scene captions and labels', () => {
    const messages = readMessages('fr')
    const translate = createTranslator('fr', messages)
    const shown = listMessages(messages).map(({ key, names }) =>
      translate({ key, params: Object.fromEntries(names.map(name => [name, 2])) }),
    )
    expect(shown.length).toBeGreaterThan(100)
    expect(shown.flatMap(findSpacingErrors)).toEqual([])
    expect(shown.filter(text => /["'“”]|\d (?:%|CPU|Gio|secondes?\b)/.test(text))).toEqual([])
  })

  it('applies to text in components and diagrams', () => {
    const words = listFiles([
      'components',
      'packages/client/src/diagram',
      'packages/client/src/reading-view',
      'packages/client/src/slide',
      'packages/client/src/slide-viewer',
      'packages/kubernetes/src/addon',
      'packages/kubernetes/src/slide',
      'packages/components/src',
      'packages/live/src/exercises/ui',
      'packages/live/src/ui',
      'packages/scenes/src/draw',
      'packages/scenes/src/illustration',
      'packages/scenes/src/player',
      'packages/client/src/slidev/layouts',
      'packages/diagrams/src/mermaid',
      'talk/components',
      'talk/diagrams',
    ]).flatMap(file => {
      const text = readFileSync(file, 'utf8')
      return file.endsWith('.fr.mmd')
        ? text
            .split('\n')
            .filter(line => !/^\s*%%/.test(line))
            .map(line => line.replace(/^\s*\w+:|-{1,2}>>[^:]*:/, ''))
        : /\.(?:vue|ts)$/.test(file)
          ? [...text.matchAll(/'([^\n'\xC0-\xFF\u0153]*[\xC0-\xFF\u0153][^\n']*)'/g)].map(([, literal]) => literal!)
          : []
    })
    // Unlike scene captions, these messages are shown as written, without automatic spacing.
    const {
      scene,
      scenes,
      'scene-block': sceneBlock,
      reading,
      start,
      editor,
      status,
      ...uiMessages
    } = readMessages('fr')
    const { 'interactive.help': terminalHelp, ...labels } = flattenMessages(uiMessages)
    words.push(...Object.values(labels).filter(text => /[\xC0-\xFF\u0153]/.test(text)))
    expect(words.length).toBeGreaterThan(50)
    expect(words.flatMap(findSpacingErrors)).toEqual([])
  })

  it('applies to the whole French deck, including questions, captions and cues', async () => {
    const wrong: string[] = []
    for (const { frontmatter, content, note = '' } of await readSlides(join(root, 'slides.fr.md'))) {
      const words =
        `${frontmatter.title}\n${frontmatter.ask ?? ''}\n${frontmatter.captions?.join('\n') ?? ''}\n${content}\n${note}`.replace(
          /```[\s\S]*?```|<pre[\s\S]*?<\/pre>|`[^`]*`|<[^>]*>|\]\([^)]*\)|^::.*::$/gm,
          '',
        )
      wrong.push(...findSpacingErrors(words))
    }
    expect(wrong).toEqual([])
  })
})
