// @module-tag slow
/** Slidev parses slides with other versions of the Markdown libraries than the renderer does. */
import { parseSync } from '@slidev/parser'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { renderSlots } from '#client/markdown'
import { compile } from '#compiler'
import { renderSlideHtml } from '../../packages/compiler/test/helpers/render-slide.ts'
import { scaleRuns } from '../../packages/compiler/test/sweep.ts'

/** Text that a parser could take for a link, a tag, an entity, code or a quotation. Slidev's plugins do the rest. */
const INLINES = [
  ...['example.org', 'www.example.org/a_b', 'README.md', 'ada@example.org', '10.0.0.1', 'пример.рф', '//example.org'],
  ...['https://example.org/é?a=1&b=2#c', 'https://ada:pw@example.org/', 'http://[::1]:80/', 'ftp://example.org'],
  ...['https://ada:pw@example.org/&notit;', '[a](https://example.org/?a&amp;copy;)'],
  ...['[a](https://example.org/a%20b)', '[a](<https://bücher.example/ü x>)', '[a](tel:+15550100)', '[a]', '[a]: b'],
  ...['<https://example.org>', '\\<!doctype a>', '\\<!-->', '\\<?a?>', '\\<Foo />', '{{ a }}', '![a `b`](a.png)'],
  ...['&amp;copy;', '&amp;copy', '&notit;', '&#35;', '&nbsp;', '\\', '\\ ', '`a`', '` `', '`   `', '`` ` ``', '`'],
  ...['"', "'", '--', '...', '(c)', '*a*', '**a**', '~~a~~', '_', '.', 'word', '漢字', '<br>', '<u>a</u>'],
  ...['<sub>1</sub>', '<kbd>a</kbd>', '<font color="red">a</font>', '<ruby>学<rt>がく</rt></ruby>'],
]

const anyLine = fc
  .array(fc.tuple(fc.constantFrom(...INLINES), fc.constantFrom('', ' ')), { minLength: 1, maxLength: 6 })
  .map(parts => parts.flat().join(''))
const anyBlock = fc
  .tuple(fc.constantFrom('@', '- @\n- b', '1. @', '> @', '### @\n\nText.', '| A | B |\n| - | - |\n| @ | b |'), anyLine)
  .map(([template, line]) => template.replace('@', () => line))

async function expectSameHtml(content: string): Promise<void> {
  const slots = await renderSlots(content, async code => code)
  expect(Object.values(slots).join(''), content).toBe(await renderSlideHtml(content))
}

async function checkBlock(block: string): Promise<void> {
  const findImage = () => ({ url: './images/a.png', width: 800, height: 500 })
  const { text } = compile(`## A\n\n${block}`, { file: 'a.md', findImage })

  for (const { content } of parseSync(text, 'slides.md').slides) await expectSameHtml(content)
}

it.each(INLINES)('the renderer and Slidev agree on the compiled text %s', async inline => {
  await checkBlock(`${inline} *and* ${inline}`)
})

it('the renderer and Slidev agree on any compiled text', async () => {
  await fc.assert(fc.property(anyBlock, checkBlock), { numRuns: scaleRuns(100) })
})

it.each(['See https://ada:pw@example.org/a.', 'Ask ada@example.org.'])(
  'the renderer and Slidev link the same URLs in an edited slide: %s',
  expectSameHtml,
)
