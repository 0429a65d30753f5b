// @module-tag full
/**
 * Compares Word imports with pandoc's test suite (`test/docx/`): words, list numbers and table cells, in order.
 * Set PODIUM_DOCX_CORPUS to a folder with pairs of NAME.docx and NAME.native. pandoc parses both sides.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, describe, expect, it } from 'vitest'
import { formatOrdinal } from '#compiler/source'
import { hasPandoc, importFile } from './helpers.ts'

interface PandocDocument {
  meta: Record<string, unknown>
  blocks: unknown[]
}

const folder = process.env.PODIUM_DOCX_CORPUS ?? ''
const names = (folder ? readdirSync(folder) : [])
  .filter(file => file.endsWith('.docx'))
  .map(file => file.slice(0, -'.docx'.length))
  .filter(name => existsSync(join(folder, `${name}.native`)))
const ALTERNATIVES = new Map(Object.entries({ EITHER: '(?:', ORELSE: '|', ENDEITHER: ')' }))
const LIST_TYPES: Record<string, string> = { LowerAlpha: 'a', UpperAlpha: 'A', LowerRoman: 'i', UpperRoman: 'I' }

function parse(input: string, format: string): PandocDocument {
  return JSON.parse(execFileSync('pandoc', ['--sandbox', '-f', format, '-t', 'json'], { input, encoding: 'utf8' }))
}

/** Flattens pandoc's syntax tree. Table rows and cells become the words ROW and CELL. */
function flatten(node: unknown): string {
  if (Array.isArray(node)) return node.map(flatten).join('')
  if (typeof node !== 'object' || node === null) return ''
  const { t: type, c: content } = node as { t: string; c: any }
  switch (type) {
    case 'Str':
      return content
    case 'Code':
      return content[1]
    case 'CodeBlock':
      return ` ${content[1]} `
    case 'Math':
      return ' MATH '
    case 'Image':
      return ' IMAGE '
    case 'RawInline':
      return content[1] === '<br>' ? ' ' : ''
    case 'RawBlock':
      // A table with merged cells.
      return flatten(parse(content[1], 'html').blocks)
    case 'Header':
      // pandoc drops the numbers of headings.
      return ` ${flatten(content[2]).replace(/^[\d.]+ /, '')} `
    case 'OrderedList': {
      const [[start, style], items] = content as [[number, { t: string }], unknown[]]
      return items
        .map((item, index) => ` ${formatOrdinal(start + index, LIST_TYPES[style.t] ?? '1')} ${flatten(item)}`)
        .join('')
    }
    case 'Figure':
      return flatten([content[2], content[1]])
    case 'Table': {
      const [, caption, , head, bodies, foot] = content
      const rows: any[] = [...head[1], ...bodies.flatMap((body: any) => [...body[2], ...body[3]]), ...foot[1]]
      const cells = rows.map(row => ` ROW ${row[1].map((cell: any) => ` CELL ${flatten(cell[4])}`).join('')}`)
      // pandoc doesn't record whether a caption is above or below its table.
      const parts = [flatten(caption), cells.join('')]
      return parts[0] ? ` EITHER ${parts.join('')} ORELSE ${parts.toReversed().join('')} ENDEITHER ` : parts.join('')
    }
    default:
      return /Space|Break|Para|Plain|Meta/.test(type) ? ` ${flatten(content)} ` : flatten(content)
  }
}

function listWords({ meta, blocks }: PandocDocument, hasTitleHeading = false): string[] {
  const title = hasTitleHeading ? blocks.shift() : meta.title
  const text = flatten([title, meta.subtitle, meta.description, meta.author, meta.date, meta.abstract, blocks])
  return text.normalize('NFKC').match(/[\p{L}\p{N}]+/gu) ?? []
}

describe.skipIf(!hasPandoc || names.length === 0)(
  'pandoc’s Word documents (needs pandoc and PODIUM_DOCX_CORPUS)',
  () => {
    const matching: string[] = []
    const warned: string[] = []
    afterAll(() =>
      console.info(`${names.length} documents: ${matching.length} match, ${warned.length} warn\n${warned.join('\n')}`),
    )

    it.each(names)('%s matches or warns', async name => {
      const { text, warnings } = await importFile('a.docx', readFileSync(join(folder, `${name}.docx`)))
      const native = parse(readFileSync(join(folder, `${name}.native`), 'utf8'), 'native')
      const expected = listWords(native)
      const actual = listWords(parse(text, 'gfm-emoji-autolink_bare_uris'), 'title' in native.meta)
      // These warnings don't explain a difference in the body's text.
      const reasons = warnings.filter(warning => !['dropped-header', 'simplified-colour'].includes(warning))
      const isMatch = new RegExp(`^${expected.map(word => ALTERNATIVES.get(word) ?? `${word} `).join('')}$`).test(
        actual.map(word => `${word} `).join(''),
      )
      expect(isMatch || reasons.length > 0, `expected: ${expected.join(' ')}\nactual: ${actual.join(' ')}`).toBe(true)
      if (isMatch) matching.push(name)
      else warned.push(`${name}: ${reasons.join(', ')}`)
    })
  },
)
