import type { Nodes } from 'mdast'
import * as fc from 'fast-check'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { scaleRuns } from '../../sweep.ts'

interface Item {
  words: number
  /** A block between the item's text and its sublist, or after the sublist. */
  extra: '' | 'code before' | 'code after' | 'text after'
  isOrdered: boolean
  children: Item[]
}

function createItemArbitrary(depth: number): fc.Arbitrary<Item> {
  const none = fc.constant<Item[]>([])
  return fc.record({
    words: fc.oneof({ weight: 5, arbitrary: fc.integer({ min: 1, max: 14 }) }, fc.integer({ min: 15, max: 70 })),
    extra: fc.oneof(
      { weight: 9, arbitrary: fc.constant('') },
      fc.constantFrom('code before', 'code after', 'text after'),
    ),
    isOrdered: fc.boolean(),
    children:
      depth > 0 ? fc.oneof(none, fc.array(createItemArbitrary(depth - 1), { maxLength: depth === 4 ? 12 : 3 })) : none,
  })
}

/** Every word of an item is its path, such as `i0x2`, so any excerpt of it identifies the item. */
function writeList(items: Item[], isOrdered: boolean, prefix = 'i'): string {
  const code = '```sh\nrun\n```'
  return items
    .map((item, at) => {
      const id = prefix + at
      const marker = isOrdered ? `${at + 1}. ` : '- '
      const blocks = [
        Array.from({ length: item.words }).fill(id).join(' '),
        item.extra === 'code before' && code,
        writeList(item.children, item.isOrdered, `${id}x`),
        item.extra === 'code after' && code,
        item.extra === 'text after' && 'Closing remark.',
      ]
      return (
        marker +
        blocks
          .filter(Boolean)
          .join('\n\n')
          .replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`)
      )
    })
    .join('\n')
}

/** Lists each item with its ancestors and numbers, as `i0 > 3. i0x2`. */
function listPaths(node: Nodes, above = ''): string[] {
  if (node.type !== 'list') return []
  return node.children.flatMap((item, at) => {
    const id = /i\d[\dx]*/.exec(toPlainText(item.children.slice(0, 1)))?.[0]
    const path = `${above}${node.ordered ? `${(node.start ?? 1) + at}. ` : ''}${id}`
    return id ? [path, ...item.children.flatMap(child => listPaths(child, `${path} > `))] : []
  })
}

it('shows each item of any nested list below the same ancestors and with the same number as in the source', async () => {
  await fc.assert(
    fc.property(fc.array(createItemArbitrary(4), { minLength: 1, maxLength: 4 }), fc.boolean(), (items, isOrdered) => {
      const list = writeList(items, isOrdered)
      const expected = new Set(
        unified()
          .use(remarkParse)
          .parse(list)
          .children.flatMap(block => listPaths(block)),
      )
      const { slides, text } = compile(`# Title\n\n## Rules\n\n${list}\n`, { file: 'a.md' })
      const blocks = slides.flatMap(({ body, slots, notes }) => [
        ...body,
        ...slots.flatMap(slot => slot.nodes),
        ...notes,
      ])
      const paths = blocks.flatMap(block => listPaths(block))
      expect(paths.filter(path => !expected.has(path))).toEqual([])
      // Only a top-level item may turn into a paragraph or a title.
      expect([...expected].filter(path => path.includes('>') && !paths.includes(path))).toEqual([])
      expect(new Set(text.match(/i\d[\dx]*\b(?!…)/g))).toEqual(new Set(list.match(/i\d[\dx]*/g)))
    }),
    { numRuns: scaleRuns(3, 50) },
  )
})

it('repeats the parent, and the sentence that introduces its sublist, on each slide', () => {
  const rules = Array.from({ length: 16 }, (_, at) => `  - Rule number ${at}`).join('\n')
  const source = `# Ward\n\n## Rules\n\n- Wash your hands\n- Medicine\n\n  Never do any of these:\n\n${rules}\n- Sign the sheet\n`
  const { slides, warnings } = compile(source, { file: 'a.md' })
  const parts = slides.map(({ body }) => toPlainText(body)).filter(text => text.includes('Rule number'))
  expect(parts.length).toBeGreaterThan(1)
  for (const part of parts) expect(part).toMatch(/Medicine\s*Never do any of these:\s*Rule number/)
  expect(parts.join(' ').match(/Rule number/g)).toHaveLength(16)
  expect(warnings).toEqual([])
})
