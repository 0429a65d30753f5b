import type { Nodes } from 'mdast'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import remarkFrontmatter from 'remark-frontmatter'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import config from '../../deck.config.ts'
import { createTextLookup } from '../../packages/cli/src/deck/include-lookup.ts'

const root = join(import.meta.dirname, '../..')

function collectText(node: Nodes): string {
  // A scene draws its block's commands, which tests/talk/scene-blocks.test.ts checks.
  if (node.type === 'code' && node.lang === 'scene') return ' '
  if ('value' in node)
    return node.type === 'html' || node.type === 'yaml' || (node.type as string) === 'toml' ? ' ' : node.value
  return 'children' in node
    ? (node.children as Nodes[])
        .map(collectText)
        .join(['paragraph', 'heading', 'strong', 'emphasis', 'link'].includes(node.type) ? '' : ' ')
    : ' '
}

const splitWords = (text: string) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []

/** The article's words, without speaker notes, comments, scene blocks and heading ids. */
function getArticleWords(source: string): string[] {
  return splitWords(
    collectText(
      unified()
        .use(remarkParse)
        .use(remarkGfm)
        .use(remarkFrontmatter, ['toml', 'yaml'])
        .parse(
          source.replace(/<!-- slide: skip -->[\s\S]+?(?=^#)|<!--[\s\S]*?-->/gm, '').replace(/ \{#[\w-]+\}$/gm, ''),
        ),
    ),
  )
}

/** A caption list's nested items are for the presenter. */
function removeCues(source: string): string {
  return source.replace(/<!-- slide: captions(?: for \S+)? -->\n+(?:.+\n)+/g, list => list.replace(/^ +- .*\n/gm, ''))
}

function stripTags(html: string): string {
  return html
    .replace(/<\/?(?:strong|em|a|code|del|sup|sub)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/&#x([0-9A-F]+);/gi, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16)))
}

function getPageWords(source: string, options: Parameters<typeof buildReadingView>[1]): string[] {
  const { passages } = buildReadingView(source, options)
  return splitWords(
    passages
      .map(
        ({ titleHtml, leadHtml, bodyHtml, choices }) =>
          [titleHtml, leadHtml, bodyHtml].map(stripTags).join(' ') + choices.join(' '),
      )
      .join(' '),
  )
}

/** Returns each missing word with its context. */
function findMissingWords(expected: string[], found: string[]): string[] {
  const left = new Map<string, number>()
  found.forEach(word => left.set(word, (left.get(word) ?? 0) + 1))
  return expected.flatMap((word, at) => {
    const count = left.get(word) ?? 0
    left.set(word, count - 1)
    return count > 0 ? [] : [expected.slice(Math.max(0, at - 3), at + 4).join(' ')]
  })
}

describe('a hidden range', () => {
  it('is excluded from the reading view, unlike the rest of its section', () => {
    const long = (word: string) => `${word} `.repeat(70).trim()
    const words = getPageWords(
      `## A\n\n${long('one')}\n\n| a |\n| - |\n| b |\n\n` +
        `<!-- slide: hide start -->\n\n${long('secret')}\n\n\`\`\`js\nf()\n\`\`\`\n\n<!-- slide: hide end -->`,
      { file: 'a.md' },
    ).join(' ')
    expect(words).toContain('one')
    expect(words).not.toMatch(/secret|f\(\)/)
  })
})

describe('the reading view', () => {
  it.each(config.decks)('has every word of the article in $language', deckConfig => {
    const path = join(root, deckConfig.article)
    const source = readFileSync(path, 'utf8')
    const findText = createTextLookup(path)
    const expanded = source.replace(/^<<< (.*)/gm, (_, file) => `\`\`\`\n${findText(file)}\`\`\``)
    expect(
      findMissingWords(
        getArticleWords(removeCues(expanded)),
        getPageWords(source, { file: deckConfig.article, deckConfig, findText }),
      ),
    ).toEqual([])
  })

  it('keeps the text of nested lists, footnotes, tables, quotes, HTML and text-only content', () => {
    const source = `---
title: Bread
---

Flour comes first.[^1]

## Dough {#dough}

**Knead it well.** Ten minutes, or [longer](https://example.org/knead).

1. Water
   - lukewarm
   - \`30 °C\`
2. Salt

<!-- slide: text -->

> An old baker said: wait.

| Flour | Grams |
| --- | ---: |
| Rye | 300 |

<details><summary>Why salt?</summary>It holds the dough together.</details>

### Oven

\`\`\`sh
bake --at 230
\`\`\`

[^1]: And water second.
`
    expect(findMissingWords(getArticleWords(source), getPageWords(source, { file: 'bread.md' }))).toEqual([])
  })

  it('omits private content and includes answers', () => {
    const source = `# Bread

## How long does it rest?

<!-- slide: question What if it rests for a day? -->

<!-- answer: It gets sour. -->

<!-- note: Ask the back row. -->

An hour.

<!-- slide: skip -->

Nobody asks.
`
    const page = buildReadingView(source, { file: 'bread.md' })
    expect(page.passages[0]).toMatchObject({
      question: 'What if it rests for a day?',
      answerHtml: '<p>It gets sour.</p>',
      bodyHtml: '<p>An hour.</p>',
    })
    expect(JSON.stringify(page)).not.toMatch(/back row|Nobody/)
  })

  it('escapes markup and keeps only anchor and web links', () => {
    const { passages } = buildReadingView(
      '# A\n\n<img src=x onerror=alert(1)> <script>alert(1)</script> ' +
        '[x](javascript:alert(1)) [y](../secret.md) [z](#b) `<b>`\n\n## B\n\nc\n',
      { file: 'a.md' },
    )
    const html = passages.map(({ bodyHtml }) => bodyHtml).join('')
    expect(html).not.toMatch(/<script|onerror|javascript:|secret/)
    expect(html).toContain('<a href="#b">z</a>')
    expect(html).toContain('<code>&#x3C;b></code>')
  })
})

it('includes the text of included files', () => {
  const source = '# Ponds\n\n## Fish\n\n{{#include more.md}}\n'
  expect(
    getPageWords(source, {
      file: 'a.md',
      findText: address => (address === 'more.md' ? 'Carps are slow.' : undefined),
    }),
  ).toEqual(splitWords('Fish Carps are slow'))
})
