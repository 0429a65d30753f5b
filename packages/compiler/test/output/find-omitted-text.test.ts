import type { CompileOptions } from '../../src/model/compile-options.ts'
import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

const CHOSEN = '<!-- slide: key -->\nFrogs sleep in pond 1 all winter.'

function listOmitted(source: string, options: Partial<CompileOptions> = {}) {
  return compile(source, { file: 'a.md', language: 'en', ...options }).omitted
}

it('lists an omitted paragraph, and the omitted part of another at its own line', () => {
  const source = `---\ntitle: Ponds\n---\n\n## Frogs\n\n${CHOSEN}\nMost wake in March.\n\nToads **walk** instead.\n`
  expect(listOmitted(source)).toEqual([
    { file: 'a.md', line: 9, section: 'Frogs', text: 'Most wake in March.', isPartial: true },
    { file: 'a.md', line: 11, section: 'Frogs', text: 'Toads walk instead.', isPartial: false },
  ])
})

it('counts the lines of a formula inside a paragraph', () => {
  const source = `## Frogs\n\n${CHOSEN}\n$$\na = b\n$$\nMost wake in March.\n`
  expect(listOmitted(source)).toMatchObject([{ line: 8, text: 'Most wake in March.' }])
})

it('lists a sentence that differs from a shown one by a word', () => {
  const text = 'Frogs sleep in pond 2 all winter.'
  expect(listOmitted(`## Frogs\n\n${CHOSEN}\n\n${text}\n`)).toMatchObject([{ text }])
})

it('lists an included passage at the line of its include', () => {
  const findText = () => 'Toads walk.\nNewts swim.\n\nHerons wait.\n'
  expect(listOmitted(`## Frogs\n\n${CHOSEN}\n\n{{#include more.md}}\n`, { findText })).toMatchObject([
    { file: 'a.md', line: 6, text: 'Toads walk. Newts swim.' },
    { file: 'a.md', line: 6, text: 'Herons wait.' },
  ])
})

it('lists what a time limit removes', () => {
  const animals = ['frog', 'toad', 'newt', 'heron', 'otter', 'pike']
  const source = animals.map(name => `## The ${name}\n\nEvery ${name} needs water.\n`).join('\n')
  const { slides, omitted } = compile(source, { file: 'a.md', language: 'en', minutes: 1.5 })
  const text = toPlainText(slides.flatMap(({ body }) => body))
  const removed = animals.map(name => `Every ${name} needs water.`).filter(sentence => !text.includes(sentence))

  expect(listOmitted(source)).toEqual([])
  expect(removed).not.toEqual([])
  expect(omitted.map(passage => passage.text)).toEqual(expect.arrayContaining(removed))
})

it.each([
  ['named items', '- **Pump** – waters the beds\n- **Hose** – reaches far\n- **Can** – is slow'],
  [
    'a split table',
    `| Bed | Plant |\n| - | - |\n${Array.from({ length: 30 }, (_, i) => `| ${i} | kale |`).join('\n')}`,
  ],
  [
    'a label above split code',
    `**Source**\n\n\`\`\`js\n${'water(bed, "every morning", { litres: 10, from: "the barrel behind it" })\n'.repeat(40)}\`\`\``,
  ],
  ['a command and its output', '```bash\n$ pwd\n```\n\n```output\n/home/ann/garden\n```'],
  ['a footnote and a link', 'Water [the beds](https://example.org) daily.[^1]\n\n[^1]: Except in rain.'],
  ['Japanese', '池には蛙がいます。冬は泥の中で眠ります。'],
])('lists nothing for %s, which the slides only rearrange', (_, markdown) => {
  expect(listOmitted(`## Garden\n\n${markdown}\n`)).toEqual([])
})
